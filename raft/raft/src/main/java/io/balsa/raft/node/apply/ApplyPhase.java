package io.balsa.raft.node.apply;

import static io.balsa.base.check.Check.check;

/// What the [Applier] knows of its state machine, and so whether it applies entries.
///
/// ```text
///            loaded            a value cannot be read
///   Opening ───────► Applying ───────────────────────► Unavailable
///                    ▲   │  ▲─────────────────────────────┘   │
///             loaded │   │            pause over              │
///                    │   └───────────────┐ storage fault      │ storage fault
///                    │     pause over    ▼                    │
///               Rebuilding ◄───────── Damaged ◄───────────────┘
/// ```
///
/// A state machine that fails while it is loaded is `Damaged` too. After `Rebuilding`, it is
/// `Applying` from an earlier entry, and [Applier#isIntact] only once it is back where it was.
sealed interface ApplyPhase {
    /// The state machine has yet to load what was on disk at the start.
    record Opening() implements ApplyPhase {}

    record Applying() implements ApplyPhase {}

    /// The state is unknown, and the work that restores it is next.
    record Rebuilding() implements ApplyPhase {}

    /// The lane applies nothing before [#retryAt].
    sealed interface Paused extends ApplyPhase {
        long retryAt();

        /// The phase that follows when the pause is over.
        ApplyPhase resumed();
    }

    /// The state is valid, and serves reads. The next command needs a part that cannot be read.
    record Unavailable(long retryAt) implements Paused {
        @Override
        public ApplyPhase resumed() {
            return new Applying();
        }
    }

    /// The state is unknown after a storage fault.
    record Damaged(long retryAt) implements Paused {
        @Override
        public ApplyPhase resumed() {
            return new Rebuilding();
        }
    }

    /// Whether the state must be rebuilt before anybody sees it.
    default boolean isStateLost() {
        return this instanceof Damaged || this instanceof Rebuilding;
    }

    /// The phase that waits until `retryAt`. A state that is lost stays lost.
    default Paused pausedUntil(long retryAt) {
        return isStateLost() ? new Damaged(retryAt) : new Unavailable(retryAt);
    }

    /// The phase after the state machine has loaded a snapshot or its own files.
    default ApplyPhase loaded() {
        check(!(this instanceof Paused), "a state is not loaded during a pause");
        return new Applying();
    }
}
