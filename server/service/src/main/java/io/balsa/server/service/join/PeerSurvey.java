package io.balsa.server.service.join;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.transport.Identity;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// What the processes at some addresses say about themselves. Each response may be stale.
///
/// @param problems why there is no response, by address
record PeerSurvey(List<JoinResponse> responses, SortedMap<String, String> problems) {
    /// Calls all addresses at once, and completes when all calls have ended. Never fails.
    static CompletableFuture<PeerSurvey> of(
            PeerNetwork network, Collection<Address> names, JoinRequest request) {
        var lookups = names.stream().map(name -> network.callEach(name, request)).toList();
        return allEnded(lookups)
                .thenCompose(_ -> {
                    var calls = new TreeMap<String, CompletableFuture<JoinResponse>>();
                    lookups.forEach(lookup -> calls.putAll(lookup.resultNow()));
                    return allEnded(calls.values()).thenApply(_ -> of(calls));
                });
    }

    private static CompletableFuture<?> allEnded(Collection<? extends CompletableFuture<?>> calls) {
        return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> true);
    }

    private static PeerSurvey of(Map<String, CompletableFuture<JoinResponse>> calls) {
        var survey = new PeerSurvey(new ArrayList<>(), new TreeMap<>());
        calls.forEach((address, call) -> {
            var problem =
                    call.isCompletedExceptionally()
                            ? String.valueOf(FailureCauses.of(call.exceptionNow()).getMessage())
                            : problem(call.resultNow());
            if (problem.isEmpty()) {
                survey.responses.add(call.resultNow());
            } else {
                survey.problems.put(address, problem);
            }
        });
        return survey;
    }

    /// Empty if the response can be used.
    private static String problem(JoinResponse response) {
        try {
            addresses(response).forEach(Address::parse);
            return response.getMembersList().stream().allMatch(member -> member.getId() > 0)
                    ? response.getError()
                    : "invalid member id";
        } catch (IllegalArgumentException malformed) {
            return String.valueOf(malformed.getMessage());
        }
    }

    /// The peer addresses in a response.
    static Stream<String> addresses(JoinResponse response) {
        return response.hasNewcomer()
                ? Stream.of(response.getNewcomer().getPeerAddress())
                : response.getMembersList().stream().map(JoinResponse.Member::getPeerAddress);
    }

    /// A copy without the responses of one member.
    PeerSurvey without(Identity member) {
        var others = new ArrayList<>(responses);
        others.removeIf(each -> isFrom(each, member));
        return new PeerSurvey(others, problems);
    }

    private static boolean isFrom(JoinResponse response, Identity member) {
        return response.getCluster() == member.cluster()
                && response.getMemberId() == member.member().value();
    }

    /// Whether every address has responded.
    boolean isComplete() {
        return problems.isEmpty();
    }

    String describeProblems() {
        return problems.entrySet().stream()
                .map(each -> "no response from %s (%s)".formatted(each.getKey(), each.getValue()))
                .collect(joining("; "));
    }

    /// A response from the cluster that prevails for the process with this name. Null if no member
    /// knows the members of its cluster.
    ///
    /// Clusters that have formed come first: one that lists the name, so that an election does not
    /// send a returning member to another cluster, and then one with a leader. Those that are
    /// forming rank by id alone, because all their members must agree on which one to dissolve.
    @Nullable JoinResponse prevailing(String name) {
        return responses.stream()
                .filter(response -> response.getMembersCount() > 0)
                .min(
                        comparing(JoinResponse::getIsForming)
                                .thenComparing(each -> each.getIsForming() || !lists(each, name))
                                .thenComparing(
                                        each -> each.getIsForming() || each.getLeaderId() == 0)
                                .thenComparingLong(JoinResponse::getCluster))
                .orElse(null);
    }

    private static boolean lists(JoinResponse response, String name) {
        return !name.isEmpty()
                && response.getMembersList().stream().anyMatch(each -> each.getName().equals(name));
    }

    /// The responses of the members of one cluster.
    Stream<JoinResponse> from(long cluster) {
        return responses.stream()
                .filter(each -> !each.hasNewcomer() && each.getCluster() == cluster);
    }

    /// The peer addresses of those that the members of a cluster take for their leader.
    List<Address> leaders(long cluster) {
        return from(cluster).flatMap(PeerSurvey::leader).distinct().map(Address::parse).toList();
    }

    private static Stream<String> leader(JoinResponse response) {
        return response.getMembersList().stream()
                .filter(member -> member.getId() == response.getLeaderId())
                .map(JoinResponse.Member::getPeerAddress);
    }
}
