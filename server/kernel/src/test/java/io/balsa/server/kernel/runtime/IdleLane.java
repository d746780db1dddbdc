package io.balsa.server.kernel.runtime;

import io.balsa.base.Lane;

/// A lane that never runs, for tests that call its task themselves.
public record IdleLane() implements Lane {
    @Override
    public void wake() {}

    @Override
    public void wakeAt(long nanos) {}

    @Override
    public void close() {}
}
