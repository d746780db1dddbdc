package io.balsa.benchmarks.group.balsa;

import io.balsa.base.LaneRuntime;
import io.balsa.base.thread.ExecutorRuntime;
import io.balsa.benchmarks.group.contender.Contender;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.spi.LogStore;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Executors;

/// The setup of OpenRaft's published benchmark: in-memory logs, messages as function calls, and a
/// no-op state machine.
///
/// @param isOneThread whether all members share one thread; otherwise each `Lane` has its own
public record BalsaInMemory(boolean isOneThread) implements Contender {
    @Override
    public String name() {
        return isOneThread ? "balsa-one-thread" : "balsa-in-memory";
    }

    @Override
    public String setUp() {
        return "RaftNode, in-memory log, function calls, no-op state machine; nothing is durable; "
                + (isOneThread ? "one thread for all; " : "")
                + InProcessMembers.TIMING_TEXT;
    }

    @Override
    public Group start(Path directory) throws IOException {
        var network = new InProcessNetwork();
        var shared =
                new ExecutorRuntime(
                        Executors.newSingleThreadScheduledExecutor(
                                Thread.ofPlatform().daemon().factory()));
        var environment =
                new InProcessMembers.Environment() {
                    @Override
                    public PeerTransport transport(MemberId member) {
                        return network.transport(member);
                    }

                    @Override
                    public LaneRuntime runtime(MemberId member) {
                        return isOneThread
                                ? shared
                                : InProcessMembers.Environment.super.runtime(member);
                    }

                    @Override
                    public boolean isDurable() {
                        return false;
                    }

                    @Override
                    public LogStore store(MemberId member) {
                        return new BoundedMemoryLog();
                    }
                };
        return InProcessMembers.start(environment, () -> (_, _) -> true);
    }
}
