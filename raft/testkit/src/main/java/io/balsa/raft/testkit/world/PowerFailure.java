package io.balsa.raft.testkit.world;

import java.io.IOException;

/// The power failed during a disk operation. The process has ended; this exception only unwinds its
/// stack.
public final class PowerFailure extends IOException {
    private static final long serialVersionUID = 1;

    PowerFailure() {
        super("the power failed");
    }
}
