package io.balsa.springboot;

import io.balsa.client.LeaseState;
import io.balsa.client.recipes.HeldLock;

import org.springframework.integration.leader.Context;

import java.util.concurrent.CountDownLatch;

/// One term of an application as the leader: the context of its leader events. Thread-safe.
public final class Leadership implements Context {
    private final String role;
    private final HeldLock held;
    private final CountDownLatch end;

    Leadership(String role, HeldLock held, CountDownLatch end) {
        this.role = role;
        this.held = held;
        this.end = end;
    }

    /// Computed from this process's clock at each call, so it does not depend on any listener.
    @Override
    public boolean isLeader() {
        return end.getCount() > 0 && held.state() != LeaseState.LOST;
    }

    /// The lock behind the leadership, with its fencing token.
    public HeldLock lock() {
        return held;
    }

    /// Passes leadership to the next candidate, and campaigns again.
    @Override
    public void yield() {
        end.countDown();
    }

    @Override
    public String getRole() {
        return role;
    }
}
