package io.balsa.verification.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.Disk;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.raft.model.EntryId;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Walks through every kind of damage at every place of a stopped member's revision files.
@Tag("extended")
class EveryDamageTest {
    private static final int COMMANDS = 44;
    private static final List<Command> LOG = Replica.randomLog(11, COMMANDS);

    /// Coprime with the size of records, so that each of their fields is hit.
    private static final int STRIDE = 3;

    enum Damage {
        FLIPPED_BIT,
        ZEROED_RANGE,
        TRUNCATED,
        DELETED;

        void inflict(Disk disk, String name, long position) throws IOException {
            switch (this) {
                case FLIPPED_BIT, ZEROED_RANGE -> {
                    try (var file = disk.grow(name)) {
                        var bytes = ByteBuffer.allocate((int) file.size());
                        try (var reader = disk.open(name)) {
                            reader.read(0, bytes);
                        }
                        var at = (int) position;
                        bytes.put(at, (byte) (bytes.get(at) ^ (1 << (at % Byte.SIZE))));
                        if (this == ZEROED_RANGE) {
                            Arrays.fill(
                                    bytes.array(),
                                    at,
                                    Math.min(at + 200, bytes.capacity()),
                                    (byte) 0);
                        }
                        file.truncate(0);
                        file.append(bytes.flip());
                        file.sync();
                    }
                }
                case TRUNCATED -> {
                    try (var file = disk.grow(name)) {
                        file.truncate(position);
                        file.sync();
                    }
                }
                case DELETED -> disk.delete(name);
            }
        }
    }

    private interface Check {
        void run(Replica damaged) throws Exception;
    }

    /// It has cleaned files, uncleaned ones and a tail.
    private static Replica stopped() throws IOException {
        var replica = new Replica(LOG, 0);
        replica.runThrough(COMMANDS);
        replica.checkpoint();
        return replica;
    }

    private static void forEachPlace(Damage damage, Check check) throws Exception {
        var intact = stopped().disk;
        assertThat(intact.list()).hasSizeGreaterThan(1).anyMatch(name -> name.endsWith(".tail"));
        for (var name : intact.list()) {
            try (var file = intact.open(name)) {
                for (var at = 0; at < (damage == Damage.DELETED ? 1 : file.size()); at += STRIDE) {
                    var replica = stopped();
                    damage.inflict(replica.disk, name, at);
                    try {
                        replica.restart();
                        replica.scrub();
                        check.run(replica);
                    } catch (Exception | AssertionError failure) {
                        throw new AssertionError(
                                "%s at %d of %s: %s".formatted(damage, at, name, failure), failure);
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void isRepairedFromAMemberWhoseFilesEndElsewhere(Damage damage) throws Exception {
        var other = new Replica(LOG, 0);
        other.applyThrough(7);
        other.store.files().open(EntryId.NONE, InputStream.nullInputStream()).close();
        other.applyThrough(COMMANDS);
        var content = other.content();

        forEachPlace(
                damage,
                replica -> {
                    assertThat(replica.repair(other)).isEmpty();
                    replica.restart();
                    replica.scrub();
                    assertThat(replica.store.upkeep().isDamaged()).isFalse();
                    assertThat(replica.content()).isEqualTo(content);
                });
    }

    @ParameterizedTest
    @EnumSource
    void costsASoleMemberNoOtherValue(Damage damage) throws Exception {
        var values = latest(stopped());

        forEachPlace(
                damage,
                replica -> {
                    var declaration = new Command.DeclareLost(replica.repair());
                    var _ =
                            replica.store.apply(
                                    new EntryId(1, COMMANDS + 1),
                                    CommandFormat.encode(declaration));
                    replica.checkpoint();
                    assertThat(replica.repair()).isEmpty();
                    replica.restart();
                    replica.scrub();

                    assertThat(replica.store.upkeep().isDamaged()).isFalse();
                    var intact = latest(replica).stream().filter(each -> !each.isLost()).toList();
                    assertThat(values).hasSameSizeAs(latest(replica)).containsAll(intact);
                    if (damage == Damage.FLIPPED_BIT) {
                        assertThat(intact).hasSizeGreaterThanOrEqualTo(values.size() - 1);
                    }
                });
    }

    private static List<KeyValue> latest(Replica replica) {
        var found = new ArrayList<KeyValue>();
        replica.store.scan(KeyRange.ALL, found::add);
        return found;
    }
}
