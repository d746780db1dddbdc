package io.balsa.server.service.request;

import io.balsa.kv.store.SizeViolation;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.raft.RaftException;
import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/// Why a request failed, in any API. The message says what to do. Check [#mayHaveBeenApplied]
/// before retrying a write.
public final class RequestFailure extends Exception {
    private static final long serialVersionUID = 1;

    private final FailureCategory category;
    private final Outcome outcome;

    /// The [Problem] or [ChangeRejection] behind it, if there is one.
    private final transient @Nullable Object reason;

    /// Whether a failed request took effect.
    public enum Outcome {
        /// It was rejected, and had no effect.
        REJECTED,
        /// It had no effect and never will.
        NOT_APPLIED,
        /// It may have taken effect, or may still do so. Never the case for a read.
        UNKNOWN
    }

    RequestFailure(FailureCategory category, String message, Outcome outcome) {
        this(category, message, outcome, null);
    }

    private RequestFailure(
            FailureCategory category, String message, Outcome outcome, @Nullable Object reason) {
        super(message, null, false, false);
        this.category = category;
        this.outcome = outcome;
        this.reason = reason;
    }

    /// The failure of an invalid request.
    public static RequestFailure invalid(String message) {
        return rejected(FailureCategory.INVALID, message);
    }

    /// The failure of a request that is rejected for a reason outside the store.
    public static RequestFailure rejected(FailureCategory category, String message) {
        return new RequestFailure(category, message, Outcome.REJECTED);
    }

    /// The failure of a request that was dropped before it could take effect.
    public static RequestFailure dropped(FailureCategory category, String message) {
        return new RequestFailure(category, message, Outcome.NOT_APPLIED);
    }

    /// The failure of a request whose client no longer waits for it.
    public static RequestFailure cancelled() {
        return dropped(FailureCategory.TIMED_OUT, "the client has cancelled the request");
    }

    /// The failure of a request that the store rejects.
    public static RequestFailure of(Problem problem) {
        return new RequestFailure(
                FailureCategory.of(problem), problem.message(), Outcome.REJECTED, problem);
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
        return new RequestFailure(FailureCategory.of(problem), message, Outcome.UNKNOWN, problem);
    }

    /// The failure of a request that needs a value from a damaged block.
    public static RequestFailure of(ValueUnavailableException failure) {
        if (failure.isLost()) {
            var problem = Problem.VALUE_LOST;
            var message = "%s (%s)".formatted(problem.message(), failure.getMessage());
            return new RequestFailure(
                    FailureCategory.of(problem), message, Outcome.REJECTED, problem);
        }
        return dropped(
                FailureCategory.VALUE_UNAVAILABLE,
                ("this member cannot read a value (%s): retry, on another member if there is one."
                                + " If that keeps failing, 'balsa status' names the remedy")
                        .formatted(failure.getMessage()));
    }

    /// A failure that names the configuration key of the exceeded limit.
    public static RequestFailure tooLarge(Problem problem, SizeViolation sizeViolation) {
        var part = sizeViolation.part().name().toLowerCase(Locale.ROOT);
        var message =
                "%s: %s %d bytes, limits.%s_bytes_max is %d"
                        .formatted(
                                problem.message(),
                                sizeViolation.part() == SizeViolation.Part.REQUEST
                                        ? "it has"
                                        : "a %s has".formatted(part),
                                sizeViolation.bytes(),
                                part,
                                sizeViolation.bytesMax());
        return new RequestFailure(FailureCategory.TOO_LARGE, message, Outcome.NOT_APPLIED);
    }

    /// The failure of a read or a write.
    public static RequestFailure of(RaftException failure) {
        var category =
                switch (failure) {
                    case RaftException.NoLeader _, RaftException.ChangeRejected _ ->
                            FailureCategory.NO_LEADER;
                    case RaftException.Superseded _, RaftException.TermMismatch _ ->
                            FailureCategory.LEADER_CHANGED;
                    case RaftException.Overloaded _ -> FailureCategory.OVERLOADED;
                    case RaftException.DiskFull _ -> FailureCategory.DISK_FULL;
                    case RaftException.TooLarge _ -> FailureCategory.TOO_LARGE;
                    case RaftException.OutcomeUnknown _, RaftException.SessionExpired _ ->
                            FailureCategory.LEADER_LOST;
                    case RaftException.TimedOut _ -> FailureCategory.TIMED_OUT;
                    case RaftException.Stopped _ -> FailureCategory.STOPPED;
                };
        return new RequestFailure(
                category,
                String.valueOf(failure.getMessage()),
                failure.mayHaveBeenApplied() ? Outcome.UNKNOWN : Outcome.NOT_APPLIED);
    }

    /// The failure of a membership change or leadership transfer.
    public static RequestFailure ofChange(RaftException failure) {
        var category =
                switch (failure) {
                    case RaftException.ChangeRejected rejected -> category(rejected.reason());
                    case RaftException.TooLarge _ -> FailureCategory.INVALID;
                    case RaftException.OutcomeUnknown _ -> FailureCategory.TIMED_OUT;
                    default -> of(failure).category;
                };
        return new RequestFailure(
                category,
                String.valueOf(failure.getMessage()),
                failure.mayHaveBeenApplied() ? Outcome.UNKNOWN : Outcome.REJECTED,
                failure instanceof RaftException.ChangeRejected rejected
                        ? rejected.reason()
                        : null);
    }

    private static FailureCategory category(ChangeRejection rejection) {
        return switch (rejection) {
            case ChangeRejection.NotLeader(var leader) ->
                    leader == null ? FailureCategory.NO_LEADER : FailureCategory.NOT_LEADER;
            case ChangeRejection.NotReady _ -> FailureCategory.NO_LEADER;
            case ChangeRejection.LeadershipLost _ -> FailureCategory.LEADER_CHANGED;
            case ChangeRejection.TooManyNoOpChanges _ -> FailureCategory.OVERLOADED;
            case ChangeRejection.GroupExists _ -> FailureCategory.ALREADY_BOOTSTRAPPED;
            case ChangeRejection.NotAnInitialVoter _ -> FailureCategory.INVALID;
            case ChangeRejection.UnknownMember _ -> FailureCategory.UNKNOWN_MEMBER;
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
                    FailureCategory.CHANGE_REJECTED;
            case ChangeRejection.TransferTimedOut _ -> FailureCategory.TIMED_OUT;
        };
    }

    /// This failure, with an unknown outcome if an earlier attempt may have taken effect.
    RequestFailure withPriorAttempt(boolean mayHaveBeenApplied) {
        return !mayHaveBeenApplied || mayHaveBeenApplied()
                ? this
                : new RequestFailure(
                        category, String.valueOf(getMessage()), Outcome.UNKNOWN, reason);
    }

    /// Gives `failure` an unknown outcome, because the write was or may have been applied.
    public static Throwable afterWrite(Throwable failure) {
        return FailureCauses.of(failure) instanceof RequestFailure known
                ? known.withPriorAttempt(true)
                : failure;
    }

    /// The same failure with another message.
    RequestFailure withMessage(String message) {
        return new RequestFailure(category, message, outcome, reason);
    }

    public FailureCategory category() {
        return category;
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
        return reason instanceof ChangeRejection.NotLeader(var leader) ? leader : null;
    }

    /// Why the cluster change was rejected; null if the request failed for another reason.
    public @Nullable ChangeRejection rejection() {
        return reason instanceof ChangeRejection rejection ? rejection : null;
    }

    /// Why the store rejected the request; null if `failure` has another cause.
    public static @Nullable Problem problem(Throwable failure) {
        return FailureCauses.of(failure) instanceof RequestFailure known
                        && known.reason instanceof Problem problem
                ? problem
                : null;
    }
}
