package io.balsa.verification.host;

import io.balsa.raft.RaftState;
import io.balsa.raft.node.Hosting;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.hosting.MemoryBudget;
import io.balsa.raft.node.hosting.Permits;
import io.balsa.raft.node.hosting.RateLimiter;

import org.slf4j.Logger;

import java.util.Objects;
import java.util.function.LongUnaryOperator;

/// Changes how busy a host seems to a replica. A few simulated groups never keep it busy.
record LingerOverride(Hosting host, LongUnaryOperator linger) implements Hosting {
    static <R> RaftSetup<R> install(RaftSetup<R> setup, LongUnaryOperator linger) {
        var given = setup.environment();
        var environment =
                new RaftSetup.Environment(
                        given.runtime(),
                        given.store(),
                        given.snapshots(),
                        given.transport(),
                        given.random(),
                        given.observer(),
                        new LingerOverride(Objects.requireNonNull(given.hosting()), linger));
        return new RaftSetup<>(
                setup.member(),
                setup.group(),
                setup.timing(),
                setup.limits(),
                setup.nodeLimits(),
                setup.options(),
                setup.snapshots(),
                setup.bootstrap(),
                environment,
                setup.machine());
    }

    @Override
    public long lingerNanos() {
        return linger.applyAsLong(host.lingerNanos());
    }

    @Override
    public Liveness liveness() {
        return host.liveness();
    }

    @Override
    public Permits.Permit electionPermit() {
        return host.electionPermit();
    }

    @Override
    public Permits.Permit retryPermit() {
        return host.retryPermit();
    }

    @Override
    public Permits transfers() {
        return host.transfers();
    }

    @Override
    public RateLimiter transferRate() {
        return host.transferRate();
    }

    @Override
    public MemoryBudget.Account memory() {
        return host.memory();
    }

    @Override
    public Logger logger() {
        return host.logger();
    }

    @Override
    public void onIteration(RaftState state, boolean isQuiescent) {
        host.onIteration(state, isQuiescent);
    }
}
