package io.balsa.cli.bench;

import java.util.Locale;

/// What a read guarantees.
enum Consistency {
    /// Sees every write that was acknowledged before it began.
    LINEARIZABLE,
    /// Sees what the contacted member has applied, which may be stale.
    SERIALIZABLE;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
