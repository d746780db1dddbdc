package io.balsa.server.kernel.lifecycle;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.kernel.lifecycle.Decision.Resume;
import io.balsa.server.kernel.lifecycle.LocalState.Empty;
import io.balsa.server.kernel.lifecycle.LocalState.Running;
import io.balsa.server.kernel.lifecycle.LocalState.Stopped;

/// Decides the next step in a member's life. A pure function, and the only place that does.
///
/// Stored state outranks configuration: the [Intent] says what to do with an empty directory, and
/// otherwise only whom to ask.
///
/// ## Why discovery never founds a second cluster
///
/// An address that does not respond may have data, so it prevents a founding. So does every member
/// of a cluster that this process has ever seen, unless at another machine's loopback address. Two
/// foundings can still overlap, if the member that bootstraps loses its disk or the processes
/// resolve a name differently. But a process stores one identity, and a cluster commits nothing
/// without all its initial members. So at most one of two clusters with a common member forms, and
/// the members of the other discard their data.
///
/// A member that founds a cluster alone has no one to ask, and waits to be called
/// ([FoundingRules]). If it has lost its disk and no call arrives, its new cluster has a new id,
/// and yields as soon as the leader of the old one reaches it. Forced and restored members follow
/// the [SuccessorRules].
///
/// ## When data is given up
///
/// - **Damaged files are quarantined** once a member has responded that can send all they held.
///   After the repair, they are deleted at the next start, or once the disk is nearly full.
/// - **A log is replaced** by one that is complete, durable, and ends no earlier.
/// - **A removed member's data is deleted** once its cluster has added it again. That took a
///   quorum, which has everything that it has.
/// - **Restored data is deleted** if a cluster that was restored from the same data serves.
/// - **A log without entries is deleted** if its cluster will never form.
final class LifecycleRules {

    /// A leader calls a silent member within this time.
    static final long LEADER_CALL_NANOS = SECONDS.toNanos(2);

    private LifecycleRules() {}

    static Decision decide(Intent intent, LocalState local, Survey survey) {
        return switch (local) {
            case Empty empty -> new EmptyDirectoryRules(intent, survey).decide(empty);
            case Stopped stopped -> new StoppedMemberRules(intent, survey).decide(stopped);
            case Running running -> {
                var rules = new RunningMemberRules(intent, survey.without(running.identity()));
                var next = rules.decide(running);
                yield next instanceof Resume usual
                        ? new OlderCopyRules(running, survey)
                                .restrict(usual, rules.hasLeader(running.state()))
                        : next;
            }
        };
    }
}
