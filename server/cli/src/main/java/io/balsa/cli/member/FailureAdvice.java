package io.balsa.cli.member;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.wire.v1.Role;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Says what to do after a call has failed.
public final class FailureAdvice {
    private static final String LOOK = "'balsa cluster status' shows who is there.";

    private FailureAdvice() {}

    static CommandLineFailure explain(CallFailure failure) {
        var story =
                new CommandLineFailure.Story(
                        failure.reason().name().toLowerCase(Locale.ROOT),
                        failure.member().map(Endpoint::toString).orElse(null),
                        remedy(failure),
                        failure.mayHaveHappened());
        return CommandLineFailure.of(exitCode(failure), "" + failure.getMessage(), story, failure);
    }

    /// The failure of a call that timed out because these members know no leader.
    static CommandLineFailure leaderless(CallFailure failure, String members) {
        var story =
                new CommandLineFailure.Story(
                        failure.reason().name().toLowerCase(Locale.ROOT),
                        failure.member().map(Endpoint::toString).orElse(null),
                        remedy(FailureReason.NO_LEADER),
                        failure.mayHaveHappened());
        var message = "%s. No leader is known to %s.".formatted(failure.getMessage(), members);
        return CommandLineFailure.of(exitCode(failure), message, story, failure);
    }

    /// The failure if no member answered.
    ///
    /// @param words the reason for each member
    public static CommandLineFailure nobody(List<String> words) {
        return CommandLineFailure.unreachable("no member answered. " + String.join("; ", words))
                .remedy("Are they running? 'balsa demo' starts three; --endpoints names others.");
    }

    /// Nobody who answered belongs to a group, so that waiting does not help.
    ///
    /// @param outside who answered
    /// @param silent why others did not
    static CommandLineFailure noGroup(Map<Endpoint, Role> outside, List<String> silent) {
        var words =
                Stream.concat(
                        outside.entrySet().stream().map(FailureAdvice::outside), silent.stream());
        var remedy =
                outside.entrySet().stream()
                        .filter(member -> member.getValue() == Role.ROLE_NOT_A_MEMBER)
                        .findFirst()
                        .map(member -> foundOrJoin(member.getKey()))
                        .orElse("--endpoints names members of the group.");
        var code = FailureReason.NOT_A_MEMBER.name().toLowerCase(Locale.ROOT);
        var member = outside.keySet().iterator().next().toString();
        return CommandLineFailure.of(
                ExitCode.FAILED,
                words.collect(Collectors.joining("; ")),
                new CommandLineFailure.Story(code, member, remedy, false),
                null);
    }

    private static String foundOrJoin(Endpoint stranger) {
        return """
        'balsa cluster init --endpoints %s' founds a group with it.
        'balsa cluster add-learner' brings it into one that is there.\
        """
                .formatted(stranger);
    }

    private static String outside(Map.Entry<Endpoint, Role> member) {
        return member.getValue() == Role.ROLE_REMOVED
                ? "%s was removed from its group".formatted(member.getKey())
                : "%s belongs to no group".formatted(member.getKey());
    }

    private static int exitCode(CallFailure failure) {
        if (failure.mayHaveHappened()) {
            return ExitCode.UNKNOWN;
        }
        if (failure.reason() == FailureReason.UNREACHABLE) {
            return ExitCode.UNREACHABLE;
        }
        return failure.reason().isTransient() && failure.reason() != FailureReason.NOT_A_MEMBER
                ? ExitCode.NOT_NOW
                : ExitCode.FAILED;
    }

    /// After a timeout, the last answer of a member is more useful.
    private static String remedy(CallFailure failure) {
        return failure.reason() == FailureReason.TIMED_OUT
                        && failure.getCause() instanceof CallFailure told
                        && told.reason() != FailureReason.TIMED_OUT
                ? remedy(told.reason())
                : remedy(failure.reason());
    }

    private static String remedy(FailureReason reason) {
        return switch (reason) {
            case UNREACHABLE -> "Is it running, and is that its port for clients? " + LOOK;
            case NO_LEADER ->
                    "More than half of the voters must be up and reach each other. " + LOOK;
            case NOT_LEADER -> "Add the leader to --endpoints. " + LOOK;
            case NOT_A_MEMBER ->
                    "--endpoints names members of the group; 'balsa cluster init' founds one.";
            case OVERLOADED, STOPPED -> "Try again in a moment.";
            case TIMED_OUT -> LOOK + " --timeout gives it longer.";
            case DISK_FULL -> "Make room on the disk of that member.";
            case STORE_FULL -> "Delete keys, or raise limits.store_bytes_max on all members.";
            case UNAUTHENTICATED ->
                    "--user names a user, --admin-token-file a file with the admin token, --cert a"
                            + " certificate.";
            case LOGIN_EXPIRED -> "Try again.";
            case PERMISSION_DENIED -> "'balsa auth role' shows and changes what a role may do.";
            case UNKNOWN_MEMBER -> "'balsa cluster status' lists the members.";
            case ALREADY_INITIALIZED -> "'balsa cluster status' shows its group.";
            case SESSION_LOST -> "Try again.";
            case NOT_FOUND -> "'balsa lease list' shows the leases.";
            case COMPACTED -> "'balsa get' shows what is there now.";
            case UNSUPPORTED, INTERNAL ->
                    "Is that a Balsa member's port for clients? Its log says more.";
            case INVALID, TOO_LARGE, CHANGE_REJECTED, CLOSED -> "";
        };
    }
}
