package io.balsa.examples.sharded;

import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.Objects.requireNonNull;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftMember;
import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/// A shard whose files are damaged heals without an operator.
class HealingIT {
    private static final int KEYS = 60;

    private final List<Integer> ports = FreePorts.choose(3);
    private final Map<Integer, RaftMember<Long>> members = new HashMap<>();
    private final Map<Integer, Shard> shards = new HashMap<>();

    @TempDir private Path directory;

    enum Damage {
        FLIPPED_BIT,
        LOST_STATE,
        LOST_MANIFEST,
        LOST_CHECKPOINTS,
        LOST_EVERYTHING
    }

    private RaftMember<Long> member(int id) {
        return requireNonNull(members.get(id));
    }

    private Shard shard(int id) {
        return requireNonNull(shards.get(id));
    }

    private void start(int id) throws IOException {
        shards.put(id, new Shard());
        var member =
                RaftMember.of(shard(id))
                        .id(id)
                        .initialMembers(
                                "1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d"
                                        .formatted(ports.toArray()))
                        .dataDirectory(directory.resolve("member-" + id))
                        .retainLog(0, 0)
                        .start();
        members.put(id, member);
    }

    /// Member 3 has a third of the keys in each of two checkpoints, and the rest in its log.
    @BeforeEach
    void startAndWrite() throws IOException {
        for (var id = 1; id <= 3; id++) {
            start(id);
        }
        for (var key = 0; key < KEYS; key++) {
            member(3).propose(Shard.put("key-" + key, "value-" + key)).join();
            if (key == KEYS / 3 || key == 2 * KEYS / 3) {
                member(3).trigger().snapshot().join();
            }
        }
    }

    @AfterEach
    void stopAll() {
        members.values().forEach(RaftMember::close);
    }

    @ParameterizedTest
    @CsvSource({
        "FLIPPED_BIT, true",
        "FLIPPED_BIT, false",
        "LOST_STATE, true",
        "LOST_STATE, false",
        "LOST_MANIFEST, true",
        "LOST_CHECKPOINTS, true",
        "LOST_CHECKPOINTS, false",
        "LOST_EVERYTHING, true",
        "LOST_EVERYTHING, false"
    })
    void healsAfter(Damage damage, boolean isRunning) throws IOException {
        if (!isRunning) {
            member(3).close();
        }
        var files = directory.resolve("member-3/machine");
        switch (damage) {
            case FLIPPED_BIT -> flipABitOfEachTable(files.resolve("state"));
            case LOST_MANIFEST -> {
                for (var file : files(files.resolve("state"), "MANIFEST-*")) {
                    Files.delete(file);
                }
            }
            case LOST_STATE -> delete(files.resolve("state"));
            case LOST_CHECKPOINTS -> delete(files.resolve("blobs"));
            case LOST_EVERYTHING -> delete(files);
        }
        if (!isRunning) {
            start(3);
        }

        assertIsHealthy();
        member(3).close();
        start(3);
        assertIsHealthy();
    }

    /// Nothing on this member could rebuild the state, and the group's may be older.
    @Test
    void aStateWithoutItsLogIsKept() throws IOException {
        stopAll();
        var quarantine = directory.resolve("member-3/machine/state.damaged");
        delete(directory.resolve("member-3/log"));
        delete(directory.resolve("member-3/snapshots"));
        delete(directory.resolve("member-3/recovery")); // It would wait for the others.

        for (var start = 0; start < 2; start++) {
            start(3);
            member(3).readLocal(() -> true).join();
            member(3).close();
        }
        assertThat(files(quarantine.resolve("1"), "*.sst")).isNotEmpty();

        for (var id = 1; id <= 2; id++) {
            start(id);
        }
        for (var id = 1; id <= 2; id++) {
            var member = member(id);
            member.propose(Shard.put("more", "")).join();
            member.trigger().snapshot().join();
        }
        start(3);
        assertIsHealthy();
        assertThat(files(quarantine.resolve("1"), "*.sst")).isNotEmpty();
    }

    @Test
    void aDamagedCheckpointOfAnIntactStateIsReplaced() throws IOException {
        var member = member(3);
        var archive = directory.resolve("archive.zip");
        member.trigger().snapshot().join();
        member(1).close();
        member(2).close();
        for (var blob : files(directory.resolve("member-3/machine/blobs"), "*")) {
            if (Files.readString(blob, ISO_8859_1).contains("[DBOptions]")) {
                Files.writeString(blob, "damaged");
            }
        }

        assertThat(member.trigger().exportSnapshot(archive)).failsWithin(Duration.ofMinutes(1));

        assertThat(member.readLocal(() -> shard(3).value("key-0")).join().result())
                .contains("value-0");
        start(1);
        until(
                "a write succeeds",
                () -> succeeds(() -> member.propose(Shard.delete("more")).join()));
        until(
                "an export succeeds",
                () -> succeeds(() -> member.trigger().exportSnapshot(archive).join()));
    }

    private static List<Path> files(Path directory, String glob) throws IOException {
        var found = new ArrayList<Path>();
        try (var files = Files.newDirectoryStream(directory, glob)) {
            files.forEach(found::add);
        }
        return found;
    }

    private void assertIsHealthy() {
        var member = member(3);
        until(
                "member 3 takes a snapshot",
                () ->
                        succeeds(() -> {
                            member.propose(Shard.put("more", "")).join();
                            member.trigger().snapshot().join();
                        }));
        for (var key = 0; key < KEYS; key++) {
            var name = "key-" + key;
            until("member 3 reads", () -> succeeds(() -> read(name)));
            assertThat(read(name)).contains("value-" + key);
        }
    }

    private Optional<String> read(String key) {
        return member(3).read(Consistency.LINEARIZABLE, () -> shard(3).value(key)).join();
    }

    private boolean succeeds(Runnable request) {
        assertThat(member(3).termination()).isNotDone();
        try {
            request.run();
            return true;
        } catch (CompletionException failure) {
            return false;
        }
    }

    /// The checkpoints have links to the same files, and are damaged too.
    private static void flipABitOfEachTable(Path state) throws IOException {
        try (var tables = Files.newDirectoryStream(state, "*.sst")) {
            for (var table : tables) {
                try (var file = FileChannel.open(table, READ, WRITE)) {
                    var octet = ByteBuffer.allocate(1);
                    file.read(octet, 20);
                    file.write(octet.put(0, (byte) (octet.get(0) ^ 1)).rewind(), 20);
                }
            }
        }
    }

    private static void delete(Path tree) throws IOException {
        try (var paths = Files.walk(tree)) {
            for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
