package io.balsa.client;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/// A failed call. The message names the last member contacted and its error. Check
/// [#mayHaveBeenApplied] before retrying a write.
public final class CallFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final FailureReason reason;
    private final boolean mayHaveBeenApplied;
    private final transient @Nullable Leader leader;
    private final transient @Nullable Endpoint member;

    /// The leader, as a member reports it.
    ///
    /// @param clientAddress such as `10.0.0.1:2379`; empty if that member does not know it
    public record Leader(long id, String clientAddress) {}

    public CallFailure(FailureReason reason, String message, boolean mayHaveBeenApplied) {
        this(reason, message, mayHaveBeenApplied, null, null);
    }

    public CallFailure(
            FailureReason reason,
            String message,
            boolean mayHaveBeenApplied,
            @Nullable Leader leader,
            @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
        this.mayHaveBeenApplied = mayHaveBeenApplied;
        this.leader = leader;
        this.member = cause instanceof CallFailure last ? last.member : null;
    }

    private CallFailure(CallFailure other, boolean mayHaveBeenApplied, @Nullable Endpoint member) {
        super(other.getMessage(), other.getCause());
        this.reason = other.reason;
        this.mayHaveBeenApplied = mayHaveBeenApplied;
        this.leader = other.leader;
        this.member = member;
    }

    /// This failure with the last member contacted.
    public CallFailure at(Endpoint endpoint) {
        return new CallFailure(this, mayHaveBeenApplied, endpoint);
    }

    /// This failure for a call of which an earlier attempt may have been applied.
    public CallFailure asIndeterminate() {
        return mayHaveBeenApplied ? this : new CallFailure(this, true, member);
    }

    /// This failure for a call that was never sent, because a prerequisite step failed.
    public CallFailure asNotApplied() {
        return mayHaveBeenApplied ? new CallFailure(this, false, member) : this;
    }

    public FailureReason reason() {
        return reason;
    }

    /// Whether the request may have been applied, or may still be. If false, it was not and never
    /// will be. Always false for a read.
    public boolean mayHaveBeenApplied() {
        return mayHaveBeenApplied;
    }

    /// The last member contacted; empty if none was, or all were at once.
    public Optional<Endpoint> member() {
        return Optional.ofNullable(member);
    }

    /// The leader, if the contacted member knows it.
    public Optional<Leader> leader() {
        return Optional.ofNullable(leader);
    }
}
