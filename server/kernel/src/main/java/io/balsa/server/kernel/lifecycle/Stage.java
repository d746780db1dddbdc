package io.balsa.server.kernel.lifecycle;

import io.balsa.server.kernel.lifecycle.LocalState.Empty;
import io.balsa.server.kernel.lifecycle.LocalState.Stopped;

/// How far an [Attempt] has come. Each stage holds only what exists in it.
///
/// ```text
///                Start               Start
/// Unassigned ───────────► Inspected ───────► Started
///                          │     ▲
///                 Assemble ▼     │ complete, or failed
///                         Repairing
/// ```
///
/// An attempt begins as `Inspected` if the directory has an owner. A [Decision] that is not shown
/// keeps the stage, or ends the attempt.
sealed interface Stage {
    /// The directory is empty, and not locked.
    record Unassigned(Empty content) implements Stage {}

    /// The directory is open, and no member runs on it.
    sealed interface Offline extends Stage {
        OpenDirectory directory();

        Stopped content();
    }

    /// The log and the snapshot have been verified.
    record Inspected(OpenDirectory directory, Stopped content) implements Offline {}

    /// What is damaged is being fetched from other members.
    ///
    /// @param content as it was before the repair
    record Repairing(OpenDirectory directory, Stopped content) implements Offline {}

    /// The member runs, and owns the log and the snapshots.
    record Started(OpenDirectory directory, SupervisedMember member) implements Stage {}
}
