package io.balsa.raft.data;

/// What a member does about its [Damage].
public sealed interface Remedy {
    /// Quarantine what is damaged, and start. Another member sends it again.
    record Quarantine() implements Remedy {}

    /// Restore the log from what is intact on any member, and start.
    record Restore(Plan plan) implements Remedy {}

    /// Change nothing, and ask the other members again.
    record Wait() implements Remedy {}

    /// Change nothing, and stop: no other member has the data.
    record Stop() implements Remedy {}

    /// Which member supplies which part of the log. Applications do not implement it.
    interface Plan {
        /// Whether another member's snapshot replaces this one's.
        boolean borrowsSnapshot();
    }
}
