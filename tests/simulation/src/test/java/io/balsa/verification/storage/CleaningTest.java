package io.balsa.verification.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.DiskFullException;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

class CleaningTest {
    private static final int COMMANDS = 3_000;

    private final List<Command> log = Replica.randomLog(8, COMMANDS);
    private final Replica replica = new Replica(log, 0);

    @Test
    void keepsTheFilesWithinTwiceTheLogicalSize() throws IOException {
        for (var index = 300; index <= COMMANDS; index += 300) {
            replica.runThrough(index);
            replica.cleanAll();

            assertThat(replica.disk.usedBytes()).isLessThan(2 * replica.store.space().sizeBytes());
            assertThat(replica.disk.list()).hasSizeLessThan(15);
        }
    }

    @Test
    void aPinKeepsCompactedValuesReadableUntilItIsClosed() throws IOException {
        replica.runThrough(100);
        var pin = replica.store.pin();
        var references = new ArrayList<KeyValue>();
        replica.store.scan(KeyRange.ALL, references::add);
        var loaded = references.stream().map(KeyValue::loaded).toList();

        replica.runThrough(COMMANDS);
        assertThat(references).isEqualTo(loaded);

        pin.close();
        replica.cleanAll();
        assertThat(replica.store.upkeep().statistics().pinnedBytes()).isZero();
        assertThatThrownBy(() -> references.forEach(KeyValue::value))
                .isInstanceOf(ValueUnavailableException.class);
    }

    @Test
    void aMemberIsSentOnlyTheFilesThatItLacks() throws IOException {
        var leader = new Replica(log, 0);
        leader.applyThrough(1_020);
        replica.runThrough(1_000);

        assertThat(replica.receiveFiles(leader))
                .isPositive()
                .isLessThan(leader.disk.usedBytes() / 10);
    }

    @Test
    void commandsAreAppliedWhileTheDiskIsFull() throws Exception {
        var expected = new Replica(log, 0);
        expected.applyThrough(210);
        replica.runThrough(100);

        replica.disk.limitCapacity(replica.disk.usedBytes());
        replica.applyThrough(210);
        assertThat(replica.content()).isEqualTo(expected.content());
        assertThatThrownBy(replica::checkpoint).isInstanceOf(DiskFullException.class);

        replica.disk.limitCapacity(Long.MAX_VALUE);
        replica.checkpoint();
        replica.restart();
        assertThat(replica.content()).isEqualTo(expected.content());
    }

    @Test
    void aDamagedFileWithoutSurvivorsIsDeleted() throws IOException {
        var put = new Operation.Put(Bytes.of("key"), Bytes.of("v".repeat(2_000)), false);
        var write = new Command.Execute(put, null, WorkLimits.NONE);
        var single = new Replica(List.of(write, write, write, new Command.Compact(4)), 0);
        single.applyThrough(3);
        single.checkpoint();
        single.disk.flipBit(single.disk.list().getFirst(), 800);
        assertThatThrownBy(() -> single.store.upkeep().scrub(10_000))
                .isInstanceOf(IOException.class);

        single.applyThrough(4);
        single.checkpoint();
        single.cleanAll();

        assertThat(single.store.upkeep().statistics().damaged()).isEmpty();
    }

    @Test
    void aDamagedBlockWithoutSurvivorsIsNotEvenRead() throws Exception {
        var writes = List.of(putAll("a", "b", "c", "d"), putAll("a", "c"), new Command.Compact(3));
        var expected = new Replica(writes, 0);
        var single = new Replica(writes, 0);
        expected.applyThrough(3);
        single.applyThrough(3);
        single.checkpoint();
        single.disk.flipBit(single.disk.list().getFirst(), 800);

        single.cleanAll();

        assertThat(single.store.upkeep().statistics().cleanedBytes()).isBetween(20_000L, 21_000L);
        assertThat(single.content()).isEqualTo(expected.content());
    }

    @Test
    void aFileIsCleanedOnceItsDamagedValueIsDead() throws Exception {
        var writes = List.of(putAll("a", "b", "c", "d"), putAll("a"), new Command.Compact(3));
        var expected = new Replica(writes, 0);
        expected.applyThrough(3);
        var single = withTheFirstValueDamaged(writes);

        single.cleanAll();

        assertThat(single.store.upkeep().statistics().damaged()).isEmpty();
        assertThat(single.content()).isEqualTo(expected.content());
    }

    @Test
    void aDamagedValueThatSurvivesDoesNotKeepTheNextFileFromBeingCleaned() throws IOException {
        var single =
                withTheFirstValueDamaged(
                        List.of(
                                putAll("a", "b"),
                                putAll("b"),
                                putAll("b"),
                                new Command.Compact(4)));
        var before = single.disk.usedBytes();

        assertThatThrownBy(single::cleanAll).hasMessageContaining("is damaged");
        single.cleanAll();

        assertThat(single.store.upkeep().statistics().damaged()).hasSize(1);
        assertThat(single.disk.usedBytes()).isLessThan(before - 9_000);
    }

    /// A replica that has applied `writes`, and whose scrub has found the damage.
    private static Replica withTheFirstValueDamaged(List<Command> writes) throws IOException {
        var single = new Replica(writes, 0);
        single.applyThrough(writes.size());
        single.checkpoint();
        single.disk.flipBit(single.disk.list().getFirst(), 800);
        assertThatThrownBy(() -> single.store.upkeep().scrub(10_000))
                .isInstanceOf(IOException.class);
        return single;
    }

    /// One revision, with a block for each key.
    private static Command putAll(String... keys) {
        var puts =
                Stream.of(keys)
                        .<Operation>map(key ->
                                new Operation.Put(
                                        Bytes.of(key), Bytes.of(key.repeat(10_000)), false))
                        .toList();
        return new Command.Execute(
                new Operation.Txn(List.of(), puts, List.of()), null, WorkLimits.NONE);
    }

    @Test
    void offersToAFailingReceiverCauseFewFiles() throws IOException {
        for (var index = 1; index <= 100; index++) {
            replica.applyThrough(index);
            replica.store.files().open(EntryId.NONE, InputStream.nullInputStream()).close();
        }

        assertThat(replica.disk.list()).hasSizeLessThan(30);
    }
}
