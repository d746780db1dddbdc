package io.balsa.client;

import io.balsa.wire.v1.MemberAddress;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Optional;

/// A call that failed. The message names the member that was asked last, and what it answered.
public final class CallFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final FailureReason reason;
    private final boolean mayHaveHappened;
    private final transient @Nullable MemberAddress leader;
    private final transient @Nullable Endpoint member;

    public CallFailure(FailureReason reason, String message, boolean mayHaveHappened) {
        this(reason, message, mayHaveHappened, null, null);
    }

    public CallFailure(
            FailureReason reason,
            String message,
            boolean mayHaveHappened,
            @Nullable MemberAddress leader,
            @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
        this.mayHaveHappened = mayHaveHappened;
        this.leader = leader;
        this.member = cause instanceof CallFailure last ? last.member : null;
    }

    private CallFailure(CallFailure other, boolean mayHaveHappened, @Nullable Endpoint member) {
        super(other.getMessage(), other.getCause());
        this.reason = other.reason;
        this.mayHaveHappened = mayHaveHappened;
        this.leader = other.leader;
        this.member = member;
    }

    /// There was no answer in time.
    ///
    /// @param told the most useful answer from a member meanwhile; null if there was none
    public static CallFailure timedOut(
            Duration time, @Nullable CallFailure told, boolean mayHaveHappened) {
        return new CallFailure(
                FailureReason.TIMED_OUT,
                "not answered within %d ms%s"
                        .formatted(time.toMillis(), told == null ? "" : "; " + told.getMessage()),
                mayHaveHappened,
                told == null ? null : told.leader,
                told);
    }

    /// The same failure, with the member that was asked last.
    public CallFailure at(Endpoint asked) {
        return new CallFailure(this, mayHaveHappened, asked);
    }

    /// The same failure, for a call of which an earlier attempt may have been carried out.
    public CallFailure asIndeterminate() {
        return mayHaveHappened ? this : new CallFailure(this, true, member);
    }

    /// The same failure of a step that had to come first: the call itself was never sent.
    public CallFailure asNotApplied() {
        return mayHaveHappened ? new CallFailure(this, false, member) : this;
    }

    public FailureReason reason() {
        return reason;
    }

    /// May the request have been carried out, or still be carried out? If false, it was not and
    /// never will be. Always false for a read.
    public boolean mayHaveHappened() {
        return mayHaveHappened;
    }

    /// The member that was asked last; empty if none was, or all were.
    public Optional<Endpoint> member() {
        return Optional.ofNullable(member);
    }

    /// The leader, if the member that was asked knows it.
    public Optional<MemberAddress> leader() {
        return Optional.ofNullable(leader);
    }
}
