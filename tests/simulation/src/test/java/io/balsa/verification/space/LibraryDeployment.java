package io.balsa.verification.space;

import io.balsa.base.Disk;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftNode;
import io.balsa.raft.RaftState;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.core.Timing;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.spi.DiskSpace;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.raft.testkit.world.DriftingClock;
import io.balsa.raft.testkit.world.NetworkConditions;
import io.balsa.raft.testkit.world.ProcessingDelays;
import io.balsa.raft.testkit.world.SimulatedDisk;
import io.balsa.raft.testkit.world.SimulatedMachine;
import io.balsa.raft.testkit.world.SimulatedNetwork;
import io.balsa.raft.testkit.world.SimulatedRuntime;
import io.balsa.raft.testkit.world.SimulatedTime;
import io.balsa.raft.testkit.world.Trace;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;

/// An application of the library, whose keys are spread over its groups.
final class LibraryDeployment implements Deployment {
    private static final long MILLISECOND = 1_000_000;
    static final Timing TIMING =
            new Timing(100 * MILLISECOND, 1_000 * MILLISECOND, 2_000 * MILLISECOND);
    private static final long TIMEOUT_NANOS = 120_000 * MILLISECOND;
    private static final int DELETE_ALL = -1;

    private final SimulatedTime time = new SimulatedTime();
    private final SplittableRandom random = new SplittableRandom(1);
    private final Assembly assembly;
    private final SimulatedNetwork network;
    private final List<SimulatedMachine> machines = new ArrayList<>();
    private final SortedMap<Integer, Running> running = new TreeMap<>();
    private long sentBytes;

    /// How a process puts the library together.
    interface Assembly {
        /// Starts a process. The result supplies its nodes, in the order of their groups.
        Supplier<List<RaftNode<Integer>>> start(Resources resources) throws IOException;

        /// The directory with the snapshots of the first group.
        String snapshots();
    }

    /// What a process is given.
    record Resources(
            MemberId id,
            SortedMap<MemberId, String> addresses,
            SimulatedDisk disk,
            SimulatedRuntime runtime,
            PeerTransport transport,
            SplittableRandom random,
            Function<GroupId, Values> machines) {}

    private record Running(
            SimulatedRuntime runtime,
            Supplier<List<RaftNode<Integer>>> nodes,
            Map<GroupId, Values> machines) {}

    LibraryDeployment(Assembly assembly) {
        this.assembly = assembly;
        var delay = new Delay(MILLISECOND / 10, MILLISECOND / 10);
        network =
                new SimulatedNetwork(
                        time,
                        random.split(),
                        Trace.digestOf(time),
                        NetworkConditions.perfect(delay),
                        (_, _, message) -> sentBytes += message.bytes());
        var delays = new ProcessingDelays(delay, delay);
        for (var process = 0; process < SIZE; process++) {
            machines.add(
                    new SimulatedMachine(time, random.split(), new DriftingClock(0, 1), delays));
            start(process);
        }
        advance(Duration.ofSeconds(10));
    }

    /// The size of all messages so far.
    long sentBytes() {
        return sentBytes;
    }

    @Override
    public SimulatedDisk disk(int process) {
        return machines.get(process).disk();
    }

    @Override
    public Disk log(int process) {
        return disk(process).directory("log");
    }

    @Override
    public Disk snapshots(int process) {
        return disk(process).directory(assembly.snapshots());
    }

    @Override
    public boolean holds(int process, int key, int valueBytes) {
        return running.get(process).machines.values().stream()
                .anyMatch(state -> state.sizes.getOrDefault(key, -1) == valueBytes);
    }

    @Override
    public void snapshot(int process) {
        nodes(process)
                .forEach(node -> {
                    var _ = node.trigger().snapshot();
                });
    }

    @Override
    public DiskSpace space(int process) {
        return nodes(process).getFirst().diskSpace();
    }

    private List<RaftNode<Integer>> nodes(int process) {
        return running.get(process).nodes.get();
    }

    @Override
    public List<RaftState> states(int process) {
        return nodes(process).stream().map(RaftNode::state).toList();
    }

    @Override
    public void stop(int process) {
        running.remove(process).runtime.crash();
    }

    @Override
    public void start(int process) {
        var id = MemberId.of(process + 1);
        var addresses = new TreeMap<MemberId, String>();
        for (var each = 1; each <= SIZE; each++) {
            addresses.put(MemberId.of(each), "host-" + each);
        }
        var runtime = machines.get(process).boot();
        var transport = network.transport(id, runtime);
        var states = new HashMap<GroupId, Values>();
        var resources =
                new Resources(
                        id,
                        addresses,
                        disk(process),
                        runtime,
                        transport,
                        random.split(),
                        group -> states.merge(group, new Values(), (_, fresh) -> fresh));
        try {
            running.put(process, new Running(runtime, assembly.start(resources), states));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void put(int key, int valueBytes) {
        var nodes = nodes(running.firstKey());
        propose(nodes.get(key % nodes.size()), key, valueBytes);
    }

    @Override
    public void deleteAll() {
        nodes(running.firstKey()).forEach(node -> propose(node, DELETE_ALL, 0));
    }

    private void propose(RaftNode<Integer> node, int key, int valueBytes) {
        var command = ByteBuffer.allocate(Integer.BYTES + valueBytes).putInt(0, key);
        var deadline = time.now() + TIMEOUT_NANOS;
        while (true) {
            var result = node.propose(command);
            while (!result.isDone() && time.runNext(deadline)) {
                // Time passes.
            }
            if (result.state() == Future.State.SUCCESS) {
                return;
            }
            var failure = result.isDone() ? result.exceptionNow() : null;
            if (time.now() >= deadline || !(failure instanceof RaftException)) {
                throw new AssertionError("a write has failed: " + node.state(), failure);
            }
            advance(Duration.ofMillis(100));
        }
    }

    @Override
    public void advance(Duration duration) {
        time.runUntil(time.now() + duration.toNanos());
    }

    /// The size of each key's value. Its snapshots are as large as the values would be.
    static final class Values implements StateMachine<Integer>, Snapshotting {
        private final SortedMap<Integer, Integer> sizes = new TreeMap<>();

        @Override
        public Integer apply(EntryId id, ByteBuffer command) {
            var key = command.getInt();
            if (key == DELETE_ALL) {
                sizes.clear();
            } else {
                sizes.put(key, command.remaining());
            }
            return sizes.size();
        }

        @Override
        public StateView view() {
            var copy = new TreeMap<>(sizes);
            return stream -> {
                var out = new DataOutputStream(stream);
                out.writeInt(copy.size());
                for (var value : copy.entrySet()) {
                    out.writeInt(value.getKey());
                    out.writeInt(value.getValue());
                    out.write(new byte[value.getValue()]);
                }
            };
        }

        @Override
        public void restore(InputStream stream) throws IOException {
            var in = new DataInputStream(stream);
            sizes.clear();
            for (var left = in.readInt(); left > 0; left--) {
                sizes.put(in.readInt(), in.readNBytes(in.readInt()).length);
            }
        }
    }
}
