package io.balsa.raft;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.ChangeRejection;

import org.jspecify.annotations.Nullable;

/// Why a request failed. Check [#mayHaveBeenApplied] before retrying.
public abstract sealed class RaftException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean mayHaveBeenApplied;

    private RaftException(String message, boolean mayHaveBeenApplied) {
        super(message);
        this.mayHaveBeenApplied = mayHaveBeenApplied;
    }

    /// Whether the command may have been applied, or may still be. If false, it was not applied and
    /// never will be.
    public final boolean mayHaveBeenApplied() {
        return mayHaveBeenApplied;
    }

    /// No leader has taken the request within its timeout, or at once if it was not to wait. Retry,
    /// or try another member. A member that was removed from its group always fails with this
    /// exception, and its message says so.
    public static final class NoLeader extends RaftException {
        private static final long serialVersionUID = 1;

        public NoLeader(String message) {
            super(message, false);
        }
    }

    /// The leader changed before the command was committed, and another entry replaced it.
    public static final class Superseded extends RaftException {
        private static final long serialVersionUID = 1;

        public Superseded(String message) {
            super(message, false);
        }
    }

    /// A limit was reached. The message names it.
    public static final class Overloaded extends RaftException {
        private static final long serialVersionUID = 1;

        private final String limit;

        public Overloaded(String limit, String message) {
            super(message, false);
            this.limit = limit;
        }

        /// The name of the limit.
        public String limit() {
            return limit;
        }
    }

    /// The command was restricted to the leader of a different term, and was not accepted. Check
    /// the state before retrying.
    public static final class TermMismatch extends RaftException {
        private static final long serialVersionUID = 1;

        public TermMismatch(String message) {
            super(message, false);
        }
    }

    /// The disk has no space for the command. Nothing is lost, and writes resume when space is
    /// freed.
    public static final class DiskFull extends RaftException {
        private static final long serialVersionUID = 1;

        public DiskFull(String message) {
            super(message, false);
        }
    }

    /// The command is larger than the group accepts.
    public static final class TooLarge extends RaftException {
        private static final long serialVersionUID = 1;

        public TooLarge(String message) {
            super(message, false);
        }
    }

    /// The command was sent to the leader, but no response arrived.
    public static final class OutcomeUnknown extends RaftException {
        private static final long serialVersionUID = 1;

        public OutcomeUnknown(String message) {
            super(message, true);
        }
    }

    /// The group has forgotten the session or the result of this [RequestId]. This copy of the
    /// command was not applied, but an earlier one may have been. Use a new session for further
    /// commands.
    public static final class SessionExpired extends RaftException {
        private static final long serialVersionUID = 1;

        public SessionExpired(String message) {
            super(message, true);
        }
    }

    /// A membership change or leadership transfer was rejected. The message says why, and what to
    /// do.
    public static final class ChangeRejected extends RaftException {
        private static final long serialVersionUID = 1;

        private final transient @Nullable ChangeRejection reason;

        public ChangeRejected(ChangeRejection reason, String message) {
            super(message, reason instanceof ChangeRejection.LeadershipLost);
            this.reason = reason;
        }

        /// The machine-readable reason.
        public ChangeRejection reason() {
            return requireNonNull(reason, "the reason is not serialized");
        }
    }

    /// The expected state was not reached before the timeout. The message contains the last state.
    public static final class TimedOut extends RaftException {
        private static final long serialVersionUID = 1;

        public TimedOut(String message) {
            super(message, false);
        }
    }

    /// The member is shutting down or has failed. Other members may still commit its earlier
    /// commands.
    public static final class Stopped extends RaftException {
        private static final long serialVersionUID = 1;

        public Stopped(String message, boolean mayHaveBeenApplied) {
            super(message, mayHaveBeenApplied);
        }
    }
}
