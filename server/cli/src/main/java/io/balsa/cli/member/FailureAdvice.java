package io.balsa.cli.member;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.admin.MemberStatus.Role;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Maps a failed call to an exit code and a hint for the user.
public final class FailureAdvice {
    private static final String CHECK_STATUS = "Check the members with 'balsa status'.";

    private FailureAdvice() {}

    public static CommandLineFailure explain(CallFailure failure) {
        return explain(failure, "", hint(failure));
    }

    /// The failure of a call that timed out because these members have no leader.
    static CommandLineFailure leaderless(CallFailure failure, List<String> members) {
        var more = ". No leader is known to %s.".formatted(String.join(", ", members));
        return explain(failure, more, hint(FailureReason.NO_LEADER));
    }

    private static CommandLineFailure explain(CallFailure failure, String more, String hint) {
        var details =
                new CommandLineFailure.Details(
                        failure.reason().name().toLowerCase(Locale.ROOT),
                        failure.member().map(Endpoint::toString).orElse(null),
                        hint,
                        failure.mayHaveBeenApplied());
        return CommandLineFailure.of(
                exitCode(failure), failure.getMessage() + more, details, failure);
    }

    /// The failure when no member responded.
    ///
    /// @param reasons the reason for each member
    public static CommandLineFailure noResponse(List<String> reasons) {
        return CommandLineFailure.unreachable("no member responded. " + String.join("; ", reasons))
                .hint(
                        "Are they running? Select others with --endpoints. If they use TLS, pass"
                                + " --tls-dir. One that waits for its cluster says why in its log"
                                + " and at /health. If you have no cluster yet, try 'balsa demo'.");
    }

    /// The failure when none of the members that responded belongs to a cluster, so waiting would
    /// not help.
    ///
    /// @param outside the members that responded
    /// @param silent why the others did not
    static CommandLineFailure noCluster(Map<Endpoint, Role> outside, List<String> silent) {
        var reasons =
                Stream.concat(
                        outside.entrySet().stream().map(FailureAdvice::outside), silent.stream());
        var hint =
                outside.entrySet().stream()
                        .filter(member -> member.getValue() == Role.NOT_A_MEMBER)
                        .findFirst()
                        .map(member -> bootstrapOrJoin(member.getKey()))
                        .orElse("Pass members of the cluster in --endpoints.");
        var code = FailureReason.NOT_A_MEMBER.name().toLowerCase(Locale.ROOT);
        var member = outside.keySet().iterator().next().toString();
        return CommandLineFailure.of(
                ExitCode.FAILED,
                reasons.collect(Collectors.joining("; ")),
                new CommandLineFailure.Details(code, member, hint, false),
                null);
    }

    private static String bootstrapOrJoin(Endpoint member) {
        return """
        'balsa cluster init --endpoints %s' bootstraps a cluster on it.
        'balsa member add' adds it to an existing cluster.\
        """
                .formatted(member);
    }

    private static String outside(Map.Entry<Endpoint, Role> member) {
        return member.getValue() == Role.REMOVED
                ? "%s was removed from its cluster".formatted(member.getKey())
                : "%s does not belong to a cluster".formatted(member.getKey());
    }

    private static int exitCode(CallFailure failure) {
        if (failure.mayHaveBeenApplied()) {
            return ExitCode.UNKNOWN;
        }
        if (failure.reason() == FailureReason.UNREACHABLE) {
            return ExitCode.UNREACHABLE;
        }
        return failure.reason().isTransient() && failure.reason() != FailureReason.NOT_A_MEMBER
                ? ExitCode.UNAVAILABLE
                : ExitCode.FAILED;
    }

    /// After a timeout, the last error from a member gives the more useful hint.
    private static String hint(CallFailure failure) {
        return failure.reason() == FailureReason.TIMED_OUT
                        && failure.getCause() instanceof CallFailure lastError
                        && lastError.reason() != FailureReason.TIMED_OUT
                ? hint(lastError.reason())
                : hint(failure.reason());
    }

    private static String hint(FailureReason reason) {
        return switch (reason) {
            case UNREACHABLE -> "Is it running, and is that its client port? " + CHECK_STATUS;
            case NO_LEADER ->
                    "A majority of the voters must be up and able to reach each other. "
                            + CHECK_STATUS;
            case NOT_LEADER -> "Add the leader to --endpoints. " + CHECK_STATUS;
            case NOT_A_MEMBER ->
                    "Pass members of the cluster in --endpoints, or bootstrap one"
                            + " with 'balsa cluster init'.";
            case OVERLOADED, STOPPED -> "Retry shortly.";
            case TIMED_OUT -> CHECK_STATUS + " Raise --timeout to wait longer.";
            case DISK_FULL -> "Free disk space on that member.";
            case STORE_FULL -> "Delete keys and compact the history, or raise the quota.";
            case UNAUTHENTICATED -> "Authenticate with --user, --admin-token-file or --cert.";
            case LOGIN_EXPIRED -> "Retry.";
            case PERMISSION_DENIED -> "'balsa role' shows and changes the permissions of a role.";
            case UNKNOWN_MEMBER -> "'balsa status' lists the members.";
            case ALREADY_INITIALIZED -> "'balsa status' shows its cluster.";
            case SESSION_LOST -> "Retry.";
            case NOT_FOUND -> "'balsa lease list' shows the leases.";
            case COMPACTED -> "'balsa get' shows the current value.";
            case UNSUPPORTED, INTERNAL ->
                    "Is that the client port of a Balsa member? See its log for details.";
            case INVALID, TOO_LARGE, CHANGE_REJECTED, CLUSTER_CHANGED, CLOSED, INTERRUPTED -> "";
        };
    }
}
