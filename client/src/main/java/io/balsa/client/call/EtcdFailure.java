package io.balsa.client.call;

import io.balsa.client.FailureReason;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/// Classifies etcd's error messages. Its status codes alone are ambiguous.
///
/// @param mayHaveBeenApplied whether a write that got this error may have been applied
record EtcdFailure(FailureReason reason, boolean mayHaveBeenApplied) {
    static final String INVALID_TOKEN = "invalid auth token";
    static final String NO_TOKEN = "user name is empty";
    static final String OLD_TOKEN = "revision of auth store is old";

    private static final String PREFIX = "etcdserver: ";
    private static final String TIMED_OUT = "request timed out";

    private static final Map<String, FailureReason> REJECTIONS =
            Map.ofEntries(
                    Map.entry("no leader", FailureReason.NO_LEADER),
                    Map.entry("no leader yet", FailureReason.NO_LEADER),
                    Map.entry("leader changed", FailureReason.NO_LEADER),
                    Map.entry("not leader", FailureReason.NOT_LEADER),
                    Map.entry("too many requests", FailureReason.OVERLOADED),
                    Map.entry("request is too large", FailureReason.TOO_LARGE),
                    Map.entry("mvcc: database space exceeded", FailureReason.STORE_FULL),
                    Map.entry("requested lease not found", FailureReason.NOT_FOUND),
                    Map.entry("member not found", FailureReason.UNKNOWN_MEMBER),
                    Map.entry(INVALID_TOKEN, FailureReason.LOGIN_EXPIRED),
                    Map.entry(OLD_TOKEN, FailureReason.LOGIN_EXPIRED),
                    Map.entry(NO_TOKEN, FailureReason.UNAUTHENTICATED),
                    Map.entry(
                            "authentication failed, invalid user ID or password",
                            FailureReason.UNAUTHENTICATED));

    /// Null if the status code is sufficient.
    static @Nullable EtcdFailure of(Status status) {
        var description = status.getDescription();
        if (description == null || !description.startsWith(PREFIX)) {
            return null;
        }
        var message = description.substring(PREFIX.length());
        if (message.startsWith(TIMED_OUT)) {
            return new EtcdFailure(FailureReason.TIMED_OUT, true);
        }
        var rejection = REJECTIONS.get(message);
        return rejection == null ? null : new EtcdFailure(rejection, false);
    }
}
