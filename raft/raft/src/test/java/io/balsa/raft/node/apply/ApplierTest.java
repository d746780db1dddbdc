package io.balsa.raft.node.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.THROWABLE;

import io.balsa.raft.Applied;
import io.balsa.raft.RaftException;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.core.Charter;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.node.InProcessTransport;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.ManualRuntime;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.loop.RestoredState;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.node.snapshot.SnapshotBuilder;
import io.balsa.raft.node.version.VersionGate;
import io.balsa.raft.spi.Entry;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/// Checks the results of commands whose leader was replaced.
class ApplierTest {
    private static final Timing TIMING = new Timing(50_000_000, 1_000_000_000, 2_000_000_000);

    private final List<Throwable> failures = new ArrayList<>();
    private StateMachine<Integer> machine = (_, command) -> (int) command.get();
    private final Applier<Integer> applier =
            applier(setup(DiskSnapshots.inMemory(), (id, command) -> machine.apply(id, command)));

    @Test
    void completesWithTheResultOfTheStateMachine() {
        var caller = expect(new EntryId(1, 1));

        apply(command(1, 1));

        assertThat(caller).isCompletedWithValue(new Applied<>(new EntryId(1, 1), 7));
    }

    /// A new leader's first entry may stay the last one for a long time.
    @Test
    void failsAllSupersededCommandsImmediately() {
        var first = expect(new EntryId(1, 1));
        var second = expect(new EntryId(1, 2));

        apply(Entry.blank(new EntryId(2, 1)));

        assertThat(first.exceptionNow()).isInstanceOf(RaftException.Superseded.class);
        assertThat(second.exceptionNow()).isInstanceOf(RaftException.Superseded.class);
        assertThat(expect(new EntryId(1, 3)).exceptionNow())
                .isInstanceOf(RaftException.Superseded.class);
    }

    /// The later leader may be the one that is lost.
    @Test
    void reportsAnUnknownOutcomeWhenAnotherLeaderReusesTheIndex() {
        var earlier = expect(new EntryId(1, 1));
        var later = expect(new EntryId(2, 1));

        assertThat(earlier.exceptionNow()).isInstanceOf(RaftException.OutcomeUnknown.class);
        apply(command(2, 1));
        assertThat(later).isCompletedWithValue(new Applied<>(new EntryId(2, 1), 7));
    }

    @Test
    void failsRequestsForEntriesAfterTheMembersRemoval() {
        var known = expect(new EntryId(1, 1));
        var behind = expect(new EntryId(1, 2));
        var read = new CompletableFuture<String>();
        applier.read(
                2,
                List.of(
                        new PendingRequest.Read<>(
                                () -> "read", read, Long.MAX_VALUE, null, false)));

        applier.end(1);
        var late = expect(new EntryId(1, 3));
        apply(command(1, 1));

        assertThat(known).isCompletedWithValue(new Applied<>(new EntryId(1, 1), 7));
        assertThat(behind.exceptionNow()).isInstanceOf(RaftException.OutcomeUnknown.class);
        assertThat(late.exceptionNow()).isInstanceOf(RaftException.OutcomeUnknown.class);
        assertThat(read.exceptionNow()).isInstanceOf(RaftException.NoLeader.class);
    }

    @Test
    void failsTheCallerWhoseCommandStoppedTheMember() {
        machine =
                (_, _) -> {
                    throw new StackOverflowError("a poisonous command");
                };
        var caller = expect(new EntryId(1, 1));

        apply(command(1, 1));
        applier.failAll(
                new RaftException.Stopped("stopped", true),
                new RaftException.Stopped("stopped", false));

        assertThat(failures)
                .singleElement()
                .asInstanceOf(THROWABLE)
                .hasMessageContaining("StackOverflowError: a poisonous command")
                .hasMessageContaining("entry 1 (term 1)")
                .hasCauseInstanceOf(StackOverflowError.class);
        assertThat(caller.exceptionNow()).isInstanceOf(RaftException.Stopped.class);
    }

    /// Purged entries are never applied one by one, so nothing else would complete these futures
    /// (OpenRaft issue 1761).
    @Test
    void failsCommandsThatAnInstalledSnapshotCovers() throws IOException {
        var snapshots = DiskSnapshots.inMemory();
        var setup = setup(snapshots, new Restorable());
        var installing = applier(setup);
        var held = expect(installing, new EntryId(1, 5));
        var beyond = expect(installing, new EntryId(1, 11));
        var later = expect(installing, new EntryId(2, 11));
        var metadata = finish(snapshots, new EntryId(2, 10));

        installing.restore(metadata);
        installing.run();

        assertThat(held.exceptionNow()).isInstanceOf(RaftException.OutcomeUnknown.class);
        assertThat(beyond.exceptionNow()).isInstanceOf(RaftException.OutcomeUnknown.class);
        assertThat(later).isNotDone();
        assertThat(expect(installing, new EntryId(2, 9)).exceptionNow())
                .isInstanceOf(RaftException.OutcomeUnknown.class);
        assertThat(failures).isEmpty();
    }

    @Test
    void countsForItsNextSnapshotOnlyWhatCameAfterOneThatWasInstalled() throws IOException {
        var snapshots = DiskSnapshots.inMemory();
        var setup = setup(snapshots, new Restorable());
        var builder = new SnapshotBuilder(snapshots, SnapshotPolicy.everyEntries(3), _ -> {});
        var installing = applier(setup, builder);
        apply(installing, command(1, 1));
        apply(installing, command(1, 2));
        installing.restore(finish(snapshots, new EntryId(2, 10)));

        apply(installing, command(2, 11));
        apply(installing, command(2, 12));
        assertThat(builder.hasWork()).isFalse();
        apply(installing, command(2, 13));
        assertThat(builder.hasWork()).isTrue();
        assertThat(failures).isEmpty();
    }

    private Applier<Integer> applier(RaftSetup<Integer> setup) {
        return applier(
                setup,
                new SnapshotBuilder(
                        setup.environment().snapshots(), SnapshotPolicy.DEFAULT, _ -> {}));
    }

    private Applier<Integer> applier(RaftSetup<Integer> setup, SnapshotBuilder snapshots) {
        return new Applier<>(
                setup,
                new VersionGate(setup, Charter.NONE),
                RestoredState.of(setup, EntryId.NONE).state(),
                snapshots,
                setup.environment().store()::read,
                Runnable::run,
                failures::add);
    }

    private static RaftSetup<Integer> setup(
            DiskSnapshots snapshots, StateMachine<Integer> machine) {
        var environment =
                new RaftSetup.Environment(
                        new ManualRuntime(),
                        new MemoryLog(),
                        snapshots,
                        new InProcessTransport().of(MemberId.of(1)),
                        new SplittableRandom(1),
                        Observer.NONE);
        return RaftSetup.of(MemberId.of(1), TIMING, null, environment, machine);
    }

    private static SnapshotMetadata finish(DiskSnapshots snapshots, EntryId last)
            throws IOException {
        var membership = new MembershipEntry(new EntryId(1, 1), LocalGroup.voters(1));
        var metadata = new SnapshotMetadata(last, membership);
        try (var draft = snapshots.begin(metadata)) {
            draft.finish();
        }
        return metadata;
    }

    @Test
    void keepsTheSharedBufferFromAStateMachineThatReadsThroughIt() {
        var entry = command(1, 1);

        apply(entry);

        assertThat(entry.payload().remaining()).isEqualTo(1);
    }

    private CompletableFuture<Applied<Integer>> expect(EntryId id) {
        return expect(applier, id);
    }

    private static CompletableFuture<Applied<Integer>> expect(
            Applier<Integer> applier, EntryId id) {
        var response = new CompletableFuture<Applied<Integer>>();
        applier.expect(id, List.of(new PendingRequest.Command<>(ByteBuffer.allocate(0), response)));
        applier.run();
        return response;
    }

    private void apply(Entry entry) {
        apply(applier, entry);
    }

    private static void apply(Applier<Integer> applier, Entry entry) {
        applier.apply(entry.id().index(), List.of(entry));
        applier.run();
    }

    private static Entry command(long term, long index) {
        var payload = ByteBuffer.wrap(new byte[] {7});
        return new Entry(new EntryId(term, index), Entry.Kind.COMMAND, payload);
    }

    private static final class Restorable implements StateMachine<Integer>, Snapshotting {
        @Override
        public Integer apply(EntryId id, ByteBuffer command) {
            return command.remaining();
        }

        @Override
        public StateView view() {
            return _ -> {};
        }

        @Override
        public void restore(InputStream in) {}
    }
}
