package io.balsa.server.kernel.request;

import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.raft.RaftException;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

/// Why a request failed, in any API. The message says what to do. Check [#mayHaveBeenApplied]
/// before retrying a write.
public final class RequestFailure extends Exception {
    private static final long serialVersionUID = 1;

    private final Reason reason;
    private final Outcome outcome;

    /// The [Problem] or [ChangeRejection] behind it, if there is one.
    private final transient @Nullable Object origin;

    /// Whether a failed request took effect.
    public enum Outcome {
        /// It was rejected, and had no effect.
        REJECTED,
        /// It had no effect and never will.
        NOT_APPLIED,
        /// It may have taken effect, or may still do so. Never the case for a read.
        UNKNOWN
    }

    RequestFailure(Reason reason, String message, Outcome outcome) {
        this(reason, message, outcome, null);
    }

    private RequestFailure(
            Reason reason, String message, Outcome outcome, @Nullable Object origin) {
        super(message, null, false, false);
        this.reason = reason;
        this.outcome = outcome;
        this.origin = origin;
    }

    /// The failure of an invalid request.
    public static RequestFailure invalid(String message) {
        return rejected(Reason.INVALID, message);
    }

    /// The failure of a request that is rejected for a reason outside the store.
    public static RequestFailure rejected(Reason reason, String message) {
        return new RequestFailure(reason, message, Outcome.REJECTED);
    }

    /// The failure of a request that was dropped before it could take effect.
    public static RequestFailure dropped(Reason reason, String message) {
        return new RequestFailure(reason, message, Outcome.NOT_APPLIED);
    }

    /// The failure of a request whose client no longer waits for it.
    public static RequestFailure cancelled() {
        return dropped(Reason.TIMED_OUT, "the client has cancelled the request");
    }

    /// The failure of a request that the store rejects.
    public static RequestFailure of(Problem problem) {
        return new RequestFailure(problem.reason(), problem.message(), Outcome.REJECTED, problem);
    }

    /// Like [#of(Problem)], for the result of a command.
    public static RequestFailure of(Rejected rejected) {
        var problem = rejected.problem();
        if (problem != Problem.RESPONSE_GONE) {
            return of(problem);
        }
        var message =
                "the request was applied at revision %d, but %s"
                        .formatted(rejected.revision(), problem.message());
        return new RequestFailure(problem.reason(), message, Outcome.UNKNOWN, problem);
    }

    /// The failure of a request that needs a value from a damaged block.
    public static RequestFailure of(ValueUnavailableException failure) {
        if (failure.isLost()) {
            var problem = Problem.VALUE_LOST;
            var message = "%s (%s)".formatted(problem.message(), failure.getMessage());
            return new RequestFailure(problem.reason(), message, Outcome.REJECTED, problem);
        }
        return dropped(
                Reason.VALUE_UNAVAILABLE,
                ("this member cannot read a value (%s): retry, on another member if there is one."
                                + " If that keeps failing, 'balsa status' names the remedy")
                        .formatted(failure.getMessage()));
    }

    /// A failure that names the configuration key of the exceeded limit.
    public static RequestFailure tooLarge(long bytes, long bytesMax) {
        var message =
                "%s: it has %d bytes, limits.request_bytes_max is %d"
                        .formatted(Problem.REQUEST_TOO_LARGE.message(), bytes, bytesMax);
        return new RequestFailure(Reason.TOO_LARGE, message, Outcome.NOT_APPLIED);
    }

    /// The failure of a read or a write.
    public static RequestFailure of(RaftException failure) {
        var reason =
                switch (failure) {
                    case RaftException.NoLeader _, RaftException.ChangeRejected _ ->
                            Reason.NO_LEADER;
                    case RaftException.Superseded _, RaftException.TermMismatch _ ->
                            Reason.LEADER_CHANGED;
                    case RaftException.Overloaded _ -> Reason.OVERLOADED;
                    case RaftException.DiskFull _ -> Reason.DISK_FULL;
                    case RaftException.TooLarge _ -> Reason.TOO_LARGE;
                    case RaftException.OutcomeUnknown _, RaftException.SessionExpired _ ->
                            Reason.LEADER_LOST;
                    case RaftException.TimedOut _ -> Reason.TIMED_OUT;
                    case RaftException.Stopped _ -> Reason.STOPPED;
                };
        return new RequestFailure(
                reason,
                String.valueOf(failure.getMessage()),
                failure.mayHaveBeenApplied() ? Outcome.UNKNOWN : Outcome.NOT_APPLIED);
    }

    /// The failure of a membership change or leadership transfer.
    public static RequestFailure ofChange(RaftException failure) {
        var reason =
                switch (failure) {
                    case RaftException.ChangeRejected rejected -> reason(rejected.reason());
                    case RaftException.TooLarge _ -> Reason.INVALID;
                    case RaftException.OutcomeUnknown _ -> Reason.TIMED_OUT;
                    default -> of(failure).reason;
                };
        return new RequestFailure(
                reason,
                String.valueOf(failure.getMessage()),
                failure.mayHaveBeenApplied() ? Outcome.UNKNOWN : Outcome.REJECTED,
                failure instanceof RaftException.ChangeRejected rejected
                        ? rejected.reason()
                        : null);
    }

    private static Reason reason(ChangeRejection rejection) {
        return switch (rejection) {
            case ChangeRejection.NotLeader(var leader) ->
                    leader == null ? Reason.NO_LEADER : Reason.NOT_LEADER;
            case ChangeRejection.NotReady _ -> Reason.NO_LEADER;
            case ChangeRejection.LeadershipLost _ -> Reason.LEADER_CHANGED;
            case ChangeRejection.TooManyNoOpChanges _ -> Reason.OVERLOADED;
            case ChangeRejection.GroupExists _ -> Reason.ALREADY_BOOTSTRAPPED;
            case ChangeRejection.NotAnInitialVoter _ -> Reason.INVALID;
            case ChangeRejection.UnknownMember _ -> Reason.UNKNOWN_MEMBER;
            case ChangeRejection.InProgress _,
                    ChangeRejection.MembershipMismatch _,
                    ChangeRejection.EmptyMembership _,
                    ChangeRejection.NoMajorityLeft _,
                    ChangeRejection.MemberExists _,
                    ChangeRejection.ReusedId _,
                    ChangeRejection.NotCaughtUp _,
                    ChangeRejection.CancelledByRemoval _,
                    ChangeRejection.NotAVoter _,
                    ChangeRejection.TooFarBehind _,
                    ChangeRejection.NoQuorumToElect _,
                    ChangeRejection.Transferring _ ->
                    Reason.CHANGE_REJECTED;
            case ChangeRejection.TransferTimedOut _ -> Reason.TIMED_OUT;
        };
    }

    /// This failure, with an unknown outcome if an earlier attempt may have taken effect.
    RequestFailure withPriorAttempt(boolean mayHaveBeenApplied) {
        return !mayHaveBeenApplied || mayHaveBeenApplied()
                ? this
                : new RequestFailure(reason, String.valueOf(getMessage()), Outcome.UNKNOWN, origin);
    }

    /// Gives `failure` an unknown outcome, because the write was or may have been applied.
    public static Throwable afterWrite(Throwable failure) {
        return FailureCauses.of(failure) instanceof RequestFailure known
                ? known.withPriorAttempt(true)
                : failure;
    }

    /// The same failure with another message.
    RequestFailure withMessage(String message) {
        return new RequestFailure(reason, message, outcome, origin);
    }

    public Reason reason() {
        return reason;
    }

    public Outcome outcome() {
        return outcome;
    }

    /// Whether the request may have taken effect, or may still do so. If false, it did not and
    /// never will. Always false for a read.
    public boolean mayHaveBeenApplied() {
        return outcome == Outcome.UNKNOWN;
    }

    /// The leader, if this member knows it and the request needs it.
    public @Nullable MemberId leader() {
        return origin instanceof ChangeRejection.NotLeader(var leader) ? leader : null;
    }

    /// Why the cluster change was rejected; null if the request failed for another reason.
    public @Nullable ChangeRejection rejection() {
        return origin instanceof ChangeRejection rejection ? rejection : null;
    }

    /// Why the store rejected the request; null if `failure` has another cause.
    public static @Nullable Problem problem(Throwable failure) {
        return FailureCauses.of(failure) instanceof RequestFailure known
                        && known.origin instanceof Problem problem
                ? problem
                : null;
    }
}
