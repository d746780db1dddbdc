package io.balsa.raft.testkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.Disk;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotPolicy;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.raft.testkit.world.DriftingClock;
import io.balsa.raft.testkit.world.NetworkConditions;
import io.balsa.raft.testkit.world.ProcessingDelays;
import io.balsa.raft.testkit.world.SimulatedMachine;
import io.balsa.raft.testkit.world.SimulatedNetwork;
import io.balsa.raft.testkit.world.SimulatedRuntime;
import io.balsa.raft.testkit.world.SimulatedTime;
import io.balsa.raft.testkit.world.Trace;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// Three members with [DurableFileRegisters] in virtual time, without random faults.
final class FileGroup {
    static final long MILLISECOND = Scenario.MILLISECOND;
    static final long SECOND = Scenario.SECOND;
    static final int VALUE_BYTES = 1_000;

    /// Ten values a second, so that a test can act during a transfer.
    static final SnapshotTransferLimits LIMITS =
            new SnapshotTransferLimits(250, 1_000, 10 * VALUE_BYTES, SECOND / 5, 100, 2);

    private static final Delay DELAY = new Delay(MILLISECOND, MILLISECOND);
    private static final Timing TIMING = new Timing(SECOND / 50, SECOND / 5, SECOND / 2);

    private final SplittableRandom random = new SplittableRandom(1);
    private final SimulatedTime time = new SimulatedTime();
    private final SimulatedNetwork network =
            new SimulatedNetwork(
                    time,
                    random.split(),
                    Trace.digestOf(time),
                    NetworkConditions.perfect(DELAY),
                    this::onSent);
    private final List<Member> members = new ArrayList<>();
    private long sentFileBytes;

    final class Member {
        final MemberId id;
        private final SimulatedMachine machine =
                new SimulatedMachine(
                        time,
                        random.split(),
                        new DriftingClock(0, 1),
                        new ProcessingDelays(DELAY, DELAY));
        private SimulatedRuntime process;
        Node<Result> node;
        DurableFileRegisters registers;

        @SuppressWarnings("NullAway.Init") // See start().
        private Member(MemberId id) {
            this.id = id;
        }

        void start() throws IOException {
            process = machine.boot();
            registers = new DurableFileRegisters(disk());
            var environment =
                    new RaftSetup.Environment(
                            process,
                            SegmentedLog.open(machine.disk(), 1 << 16),
                            DiskSnapshots.open(machine.disk()),
                            network.transport(id, process),
                            random.split(),
                            Observer.NONE);
            var snapshots = SnapshotOptions.of(SnapshotPolicy.MANUAL).withTransfer(LIMITS);
            var setup = RaftSetup.of(id, TIMING, voters(), environment, registers);
            node = Node.start(setup.withSnapshots(snapshots).checked());
        }

        void crash() {
            process.crash();
        }

        /// The directory of its state machine.
        Disk disk() {
            return machine.disk().directory("state");
        }

        List<String> files() throws IOException {
            return disk().list().stream().filter(name -> name.endsWith(".block")).toList();
        }

        /// Takes a snapshot, and purges the whole log.
        void compact() {
            node.trigger().purge(await(node.trigger().snapshot()).index());
            pass(SECOND / 10);
        }
    }

    FileGroup() throws IOException {
        for (var id : voters().members()) {
            members.add(new Member(id));
            members.getLast().start();
        }
        await(() -> members.stream().anyMatch(member -> member.node.state().allVotersProven()));
    }

    private static Membership voters() {
        var addresses = new TreeMap<MemberId, String>();
        for (var number = 1; number <= 3; number++) {
            addresses.put(MemberId.of(number), "member-" + number);
        }
        return Membership.ofVoters(addresses);
    }

    private void onSent(MemberId from, MemberId to, PeerMessage message) {
        if (message.body() instanceof PeerMessage.Block block
                && block.request().file().endsWith(".block")) {
            sentFileBytes += block.bytes();
        }
    }

    /// The bytes of files that were sent since the last call.
    long takeSentFileBytes() {
        var bytes = sentFileBytes;
        sentFileBytes = 0;
        return bytes;
    }

    Member leader() {
        return members.stream().filter(FileGroup::isLeader).findAny().orElseThrow();
    }

    List<Member> followers() {
        return members.stream().filter(member -> !isLeader(member)).toList();
    }

    private static boolean isLeader(Member member) {
        return member.process.isAlive() && member.node.state().role() instanceof Role.Leader;
    }

    /// Each write adds one file on every running member.
    void write(int count) {
        for (var left = count; left > 0; left--) {
            var put = new Action.Put("v".repeat(VALUE_BYTES));
            await(leader().node.propose(new RegisterMap().command("key", put)));
        }
        pass(SECOND / 10);
    }

    long now() {
        return time.now();
    }

    void pass(long nanos) {
        time.runUntil(time.now() + nanos);
    }

    <T> T await(CompletableFuture<T> future) {
        await(future::isDone);
        return future.join();
    }

    void await(BooleanSupplier condition) {
        var deadline = time.now() + 60 * SECOND;
        while (!condition.getAsBoolean()) {
            assertThat(time.runNext(deadline)).as("the condition holds in time").isTrue();
        }
    }
}
