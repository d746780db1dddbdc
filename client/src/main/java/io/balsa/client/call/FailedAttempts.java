package io.balsa.client.call;

import static java.util.Comparator.comparingInt;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/// The latest failure of each member. A call that gives up reports the most informative one: "no
/// leader is known" says more than "connection refused".
final class FailedAttempts {
    private final int members;
    private final Map<Endpoint, CallFailure> last = new HashMap<>();

    /// The failure of the leader search, which queries all members.
    private @Nullable CallFailure ofAll;

    /// @param members the number of members to try
    FailedAttempts(int members) {
        this.members = members;
    }

    void add(Endpoint endpoint, CallFailure failure) {
        last.put(endpoint, failure);
    }

    void addOfAll(CallFailure failure) {
        last.clear();
        ofAll = failure;
    }

    /// Null if no attempt has failed.
    @Nullable CallFailure mostInformative() {
        return last.values().stream().max(comparingInt(FailedAttempts::weight)).orElse(ofAll);
    }

    /// Whether retrying cannot help on any member.
    boolean areFinal() {
        return last.isEmpty()
                ? ofAll != null && ofAll.reason() == FailureReason.NOT_A_MEMBER
                : last.size() >= members
                        && last.values().stream()
                                .allMatch(
                                        failure -> failure.reason() == FailureReason.NOT_A_MEMBER);
    }

    private static int weight(CallFailure failure) {
        return switch (failure.reason()) {
            case UNREACHABLE -> 0;
            case TIMED_OUT -> 1;
            case NOT_A_MEMBER, STOPPED -> 2;
            case NOT_LEADER -> 3;
            default -> 4;
        };
    }
}
