package io.balsa.raft.testkit.world;

import java.io.IOException;

/// A read has failed because of the disk's [ReadFaults], and not because of a bug.
public final class InjectedReadError extends IOException {
    private static final long serialVersionUID = 1;

    InjectedReadError() {
        super("input/output error");
    }
}
