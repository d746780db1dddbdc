package io.balsa.raft;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Optional;

/// Options for a request. Immutable: start with [#DEFAULT].
public final class RequestOptions {
    /// Any leader may accept the commands, they are copied, and the member's default timeout
    /// applies.
    public static final RequestOptions DEFAULT =
            new RequestOptions(0, Duration.ZERO, false, false, null, 0);

    private final long term;
    private final Duration timeout;
    private final boolean isUncopied;
    private final boolean failsFast;
    private final @Nullable RequestId id;
    private final long acknowledgedBelow;

    private RequestOptions(
            long term,
            Duration timeout,
            boolean isUncopied,
            boolean failsFast,
            @Nullable RequestId id,
            long acknowledgedBelow) {
        this.term = term;
        this.timeout = timeout;
        this.isUncopied = isUncopied;
        this.failsFast = failsFast;
        this.id = id;
        this.acknowledgedBelow = acknowledgedBelow;
    }

    /// Lets only the leader of `term` accept the commands; otherwise they fail with
    /// [RaftException.TermMismatch]. Use this if a command depends on state that only this leader
    /// has.
    public RequestOptions inTerm(long term) {
        if (term < 0) {
            throw new IllegalArgumentException("a term must not be negative, got " + term);
        }
        return new RequestOptions(term, timeout, isUncopied, failsFast, id, acknowledgedBelow);
    }

    /// Sets the request timeout. When it expires, a request that is still waiting for a leader
    /// fails with [RaftException.NoLeader]. Otherwise a command fails with
    /// [RaftException.OutcomeUnknown] and a read with [RaftException.TimedOut].
    public RequestOptions withTimeout(Duration timeout) {
        var positive = timeout.isPositive() ? timeout : Duration.ofNanos(1);
        return new RequestOptions(term, positive, isUncopied, failsFast, id, acknowledgedBelow);
    }

    /// Fails with [RaftException.NoLeader] at once, instead of waiting for a leader. For a caller
    /// that retries by itself, perhaps at another member.
    public RequestOptions failingFast() {
        return new RequestOptions(term, timeout, isUncopied, true, id, acknowledgedBelow);
    }

    /// Uses the commands' buffers without copying them, for large commands that were encoded for
    /// this call alone.
    ///
    /// **The buffers must never be modified again**, because the log, the network and the state
    /// machine read them later. Members that read different bytes diverge permanently.
    public RequestOptions uncopied() {
        return new RequestOptions(term, timeout, true, failsFast, id, acknowledgedBelow);
    }

    /// Applies the command at most once, however often it is proposed with this id. The state
    /// machine must be [ExactlyOnce]. The commands of a batch take consecutive ids, beginning with
    /// this one.
    public RequestOptions exactlyOnce(RequestId id) {
        return exactlyOnce(id, 0);
    }

    /// Like [#exactlyOnce(RequestId)], and tells the group which results of the session it may
    /// discard. That leaves the memory to results that clients still wait for.
    ///
    /// @param acknowledgedBelow the client has the results of all lower serials, or no longer wants
    ///   them. With one command at a time, that is `id.serial()`
    public RequestOptions exactlyOnce(RequestId id, long acknowledgedBelow) {
        if (acknowledgedBelow < 0 || acknowledgedBelow > id.serial()) {
            throw new IllegalArgumentException(
                    "command %d can acknowledge only earlier ones, not all below %d"
                            .formatted(id.serial(), acknowledgedBelow));
        }
        return new RequestOptions(term, timeout, isUncopied, failsFast, id, acknowledgedBelow);
    }

    /// The term of [#inTerm]; 0 for any.
    public long term() {
        return term;
    }

    /// Zero for the member's default.
    public Duration timeout() {
        return timeout;
    }

    public boolean isUncopied() {
        return isUncopied;
    }

    public boolean failsFast() {
        return failsFast;
    }

    public Optional<RequestId> requestId() {
        return Optional.ofNullable(id);
    }

    /// That of [#exactlyOnce(RequestId, long)]; 0 for none.
    public long acknowledgedBelow() {
        return acknowledgedBelow;
    }
}
