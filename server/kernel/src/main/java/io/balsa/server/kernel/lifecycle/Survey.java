package io.balsa.server.kernel.lifecycle;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.data.Inventory;
import io.balsa.raft.managed.CommitHistory;
import io.balsa.raft.managed.LiveHistory;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.peer.Identity;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinRequest.Action;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What other processes say. Each response may be stale.
///
/// @param action what they were asked; null if nothing has been asked for this decision
/// @param responses also the descriptions of members that have called this process
/// @param isHeard whether any response is to the request, so that another process has read that
/// @param damaged what members with damaged data say beside their error
/// @param problems why there is no response, by address
/// @param rejection an error that repeating the request would not change; empty if there is none
/// @param earlier the latest description of each member that has responded before
/// @param waitedNanos for how long this process has been deciding how to start
record Survey(
        @Nullable Action action,
        List<JoinResponse> responses,
        boolean isHeard,
        List<JoinResponse> damaged,
        SortedMap<String, String> problems,
        String rejection,
        List<JoinResponse> earlier,
        long waitedNanos) {
    static final Survey NONE =
            new Survey(null, List.of(), false, List.of(), new TreeMap<>(), "", List.of(), 0);

    private static final String NO_RESPONSE = "no response";

    /// Calls all addresses at once.
    ///
    /// @param next runs on `clock` when all calls have ended, a response suffices or the time is
    ///   up. It never runs within this call, even if the responses arrive that soon
    /// @return completes once `next` has run, and fails if it could not
    static CompletableFuture<?> take(
            PeerNetwork network,
            Decision.Ask ask,
            Scheduler clock,
            long timeoutNanos,
            Predicate<JoinResponse> suffices,
            Consumer<Survey> next) {
        // With the call that suffices, which another one to the same address may replace below.
        var end = new CompletableFuture<Map<String, CompletableFuture<JoinResponse>>>();
        // Confined to `clock` once the first call has begun.
        var calls = new TreeMap<String, CompletableFuture<JoinResponse>>();
        ask.addresses().forEach(name -> calls.put(name.toString(), new CompletableFuture<>()));
        var ends = new ArrayList<CompletableFuture<?>>();
        for (var name : ask.addresses()) {
            ends.add(
                    network.callEach(name, ask.request())
                            .thenComposeAsync(
                                    resolved -> {
                                        calls.remove(name.toString());
                                        calls.putAll(resolved);
                                        resolved.forEach((address, call) -> {
                                            var _ =
                                                    call.thenApply(response ->
                                                            suffices.test(response)
                                                                    && end.complete(
                                                                            Map.of(address, call)));
                                        });
                                        return allEnded(resolved.values());
                                    },
                                    clock));
        }
        var _ = allEnded(ends).thenApply(_ -> end.complete(Map.of()));
        return clock.completeOnTimeout(end, Map.of(), timeoutNanos)
                .thenAcceptAsync(
                        sufficient -> {
                            var all = new TreeMap<>(calls);
                            all.putAll(sufficient);
                            next.accept(of(ask.request().getAction(), all));
                        },
                        clock);
    }

    private static CompletableFuture<Boolean> allEnded(
            Collection<? extends CompletableFuture<?>> calls) {
        return CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> true);
    }

    private static Survey of(Action action, Map<String, CompletableFuture<JoinResponse>> calls) {
        var responses = new ArrayList<JoinResponse>();
        var damaged = new ArrayList<JoinResponse>();
        var problems = new TreeMap<String, String>();
        var rejection = "";
        for (var entry : calls.entrySet()) {
            var call = entry.getValue();
            var state = call.state(); // Read once: the call may end at any moment.
            if (state != Future.State.SUCCESS) {
                var why =
                        state == Future.State.FAILED
                                ? FailureCauses.of(call.exceptionNow()).getMessage()
                                : null;
                problems.put(entry.getKey(), NO_RESPONSE + (why == null ? "" : " (" + why + ")"));
            } else if (problem(call.resultNow()).isEmpty()) {
                responses.add(call.resultNow());
            } else {
                var response = call.resultNow();
                problems.put(entry.getKey(), problem(response));
                var description = response.toBuilder().clearError().build();
                if (description.hasCommitted() && problem(description).isEmpty()) {
                    damaged.add(description);
                }
                var isFinal = !response.getIsRetryable() && !response.getError().isEmpty();
                rejection = isFinal ? response.getError() : rejection;
            }
        }
        return new Survey(
                action,
                responses,
                !responses.isEmpty(),
                damaged,
                problems,
                rejection,
                List.of(),
                0);
    }

    /// Empty if the response can be used.
    static String problem(JoinResponse response) {
        try {
            addresses(response).forEach(Address::parse);
            response.getMembersList().forEach(member -> MemberId.of(member.getId()));
            var _ = List.of(id(response.getLast()), id(response.getCommitted()));

            if (response.getMilestonesCount() > CommitHistory.MILESTONES_MAX
                    || response.getTermStartsCount() > LiveHistory.TERM_STARTS_MAX
                    || response.getLog().getSpansCount() > Inventory.SPANS_MAX) {
                return "invalid response: it is too long";
            } else if (response.hasLog()) {
                var _ =
                        List.of(
                                Address.parse(response.getLog().getPeerAddress()),
                                id(response.getLog().getSnapshot().getLast()));
            }
            response.getMilestonesList().forEach(Survey::id);
            return response.getError();
        } catch (IllegalArgumentException | IllegalStateException malformed) {
            return "invalid response: " + malformed.getMessage();
        }
    }

    static boolean leads(JoinResponse member) {
        return member.getLeaderId() != 0 && member.getLeaderId() == member.getMemberId();
    }

    /// The members of the same cluster that have another history.
    List<JoinResponse> conflicts(JoinResponse own) {
        return peersOf(new Identity(own.getCluster(), MemberId.of(own.getMemberId())))
                .filter(other -> conflict(own, other))
                .toList();
    }

    /// Also whether a member has an entry of `term` or a later one in the place of a committed one.
    /// That becomes a conflict once it is committed too.
    boolean mayConflict(JoinResponse own, long term) {
        var hasHistory = own.getCommitted().getIndex() > 1 && own.getMembersCount() > 1;
        return (hasHistory && cannotTell(own))
                || !conflicts(own).isEmpty()
                || from(own.getCluster())
                        .filter(other -> lists(other, own.getMemberId()))
                        .flatMap(other ->
                                Stream.concat(
                                        other.getTermStartsList().stream(),
                                        Stream.of(other.getLast())))
                        .filter(entry -> entry.getTerm() >= Math.max(term, 1))
                        .anyMatch(
                                entry -> knownCommitted(own).anyMatch(its -> excludes(entry, its)));
    }

    /// A caller that has not heard of this member's history may have elected a leader since, and a
    /// follower may still lack the entries of its leader. A leader calls its silent members, so it
    /// shows its own history even from an unknown address.
    private boolean cannotTell(JoinResponse own) {
        var known = from(own.getCluster()).map(JoinResponse::getMemberId).toList();
        return from(own.getCluster()).noneMatch(other -> isHeard || leads(other))
                || from(own.getCluster())
                        .filter(other -> lists(other, own.getMemberId()))
                        .map(JoinResponse::getLeaderId)
                        .anyMatch(id -> id != 0 && id != own.getMemberId() && !known.contains(id));
    }

    /// Whether two members of a cluster know different entries to be committed, or have entries of
    /// two leaders of one term, which Raft cannot tell apart even before they are committed. Raft
    /// rules both out, unless a voter has lost what it had acknowledged.
    static boolean conflict(JoinResponse one, JoinResponse other) {
        if (!lists(one, other.getMemberId()) || !lists(other, one.getMemberId())) {
            return false;
        }
        var ones = knownCommitted(one).toList();
        var others = knownCommitted(other).toList();
        return anyTwo(ones, others, (a, b) -> excludes(a, b) || excludes(b, a))
                || anyTwo(terms(one).toList(), terms(other).toList(), Survey::haveTwoLeaders);
    }

    /// A running member asks this twice a second, with up to hundreds of entries in each list.
    private static boolean anyTwo(
            List<JoinResponse.Entry> ones,
            List<JoinResponse.Entry> others,
            BiPredicate<JoinResponse.Entry, JoinResponse.Entry> test) {
        for (var one : ones) {
            for (var other : others) {
                if (test.test(one, other)) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Terms never decrease within a log, and each has one leader.
    private static boolean excludes(JoinResponse.Entry one, JoinResponse.Entry other) {
        return haveTwoLeaders(one, other)
                || (one.getTerm() > other.getTerm() && one.getIndex() <= other.getIndex());
    }

    private static boolean haveTwoLeaders(JoinResponse.Entry one, JoinResponse.Entry other) {
        return one.getTerm() == other.getTerm()
                && one.getLeadership() != other.getLeadership()
                && one.getLeadership() != 0
                && other.getLeadership() != 0;
    }

    private static Stream<JoinResponse.Entry> terms(JoinResponse member) {
        return Stream.concat(
                member.getMilestonesList().stream(), member.getTermStartsList().stream());
    }

    /// An older copy from before a member joined may have gone on alone. What it has committed
    /// since says nothing about that member's history. A damaged member may not know its members.
    private static boolean lists(JoinResponse response, long member) {
        return response.getMembersCount() == 0
                || response.getMembersList().stream().anyMatch(each -> each.getId() == member);
    }

    private static Stream<JoinResponse.Entry> knownCommitted(JoinResponse member) {
        return Stream.concat(member.getMilestonesList().stream(), Stream.of(member.getCommitted()));
    }

    static EntryId id(JoinResponse.Entry entry) {
        return new EntryId(entry.getTerm(), entry.getIndex());
    }

    static JoinResponse.Entry entry(EntryId id) {
        return JoinResponse.Entry.newBuilder().setTerm(id.term()).setIndex(id.index()).build();
    }

    /// The peer addresses in a response.
    static Stream<String> addresses(JoinResponse response) {
        return response.hasNewcomer()
                ? Stream.of(response.getNewcomer().getPeerAddress())
                : response.getMembersList().stream().map(JoinResponse.Member::getPeerAddress);
    }

    /// A copy with what the supervisor knows besides.
    Survey with(List<JoinResponse> callers, List<JoinResponse> earlier, long waitedNanos) {
        var all = Stream.concat(responses.stream(), callers.stream()).toList();
        return new Survey(action, all, isHeard, damaged, problems, rejection, earlier, waitedNanos);
    }

    /// A copy without the responses of one member.
    Survey without(Identity member) {
        var others = responses.stream().filter(each -> !isFrom(each, member)).toList();
        return new Survey(
                action, others, isHeard, damaged, problems, rejection, earlier, waitedNanos);
    }

    static boolean isFrom(JoinResponse response, Identity member) {
        return response.getCluster() == member.cluster()
                && response.getMemberId() == member.member().value();
    }

    /// A copy in which a cluster with another name is a problem instead of a response.
    Survey withNameOf(Intent intent) {
        Predicate<JoinResponse> fits =
                each -> each.hasNewcomer() || intent.hasNameOf(each.getCluster());
        var all = new TreeMap<>(problems);
        for (var other : responses.stream().filter(fits.negate()).toList()) {
            all.put(
                    "cluster %x".formatted(other.getCluster()),
                    "it has another name: check cluster.name and the addresses");
        }
        return new Survey(
                action,
                responses.stream().filter(fits).toList(),
                isHeard,
                damaged,
                all,
                rejection,
                earlier.stream().filter(fits).toList(),
                waitedNanos);
    }

    /// Whether every address has responded.
    boolean isComplete() {
        return problems.isEmpty();
    }

    /// Whether any process has responded, if only with an error.
    boolean hasReachedAny() {
        return !responses.isEmpty()
                || problems.values().stream().anyMatch(why -> !why.startsWith(NO_RESPONSE));
    }

    String describeProblems() {
        return problems.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue())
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

    /// The addresses that earlier responses have listed, as far as `self` can reach them.
    Stream<Address> knownAddresses(Address self) {
        return earlier.stream()
                .filter(response -> !response.getIsForming())
                .flatMap(Survey::addresses)
                .map(Address::parse)
                .filter(address -> self.canReach(address) && !address.equals(self));
    }

    /// Whether a cluster has a leader, or the voters that have responded could elect one. Only a
    /// voter forgets a leader that has gone silent.
    boolean canServe(long cluster) {
        var voters = from(cluster).filter(JoinResponse::hasLast).toList();
        var count = voters.stream().map(JoinResponse::getMemberId).distinct().count();
        return from(cluster).anyMatch(Survey::leads)
                || voters.stream()
                        .anyMatch(each ->
                                each.getLeaderId() != 0 || 2 * count > each.getMembersCount());
    }

    /// The responses of the members of one cluster.
    Stream<JoinResponse> from(long cluster) {
        return responses.stream()
                .filter(each -> !each.hasNewcomer() && each.getCluster() == cluster);
    }

    /// What the other members of a cluster say, be they running or damaged.
    Stream<JoinResponse> peersOf(Identity self) {
        return Stream.concat(responses.stream(), damaged.stream())
                .filter(each -> each.getCluster() == self.cluster() && !isFrom(each, self));
    }

    /// Entries that the other members know to be committed, among them the last of recent terms.
    Stream<EntryId> committedEntries(Identity self) {
        return peersOf(self)
                .filter(each -> lists(each, self.member().value()))
                .flatMap(Survey::knownCommitted)
                .map(Survey::id);
    }

    /// The latest entry that a member with the same history has ever shown to be committed.
    EntryId committed(Identity self, JoinResponse own) {
        return Stream.concat(peersOf(self), earlier.stream())
                .filter(each ->
                        each.getCluster() == self.cluster() && lists(each, self.member().value()))
                .filter(each -> !conflict(own, each))
                .map(each -> id(each.getCommitted()))
                .reduce(EntryId.NONE, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }

    /// The peer addresses of those that the members of a cluster take for their leader.
    List<Address> leaders(long cluster) {
        return from(cluster).flatMap(Survey::leader).distinct().map(Address::parse).toList();
    }

    private static Stream<String> leader(JoinResponse response) {
        return response.getMembersList().stream()
                .filter(member -> member.getId() == response.getLeaderId())
                .map(JoinResponse.Member::getPeerAddress);
    }

    /// Whether a request has been sent. Otherwise the rules decide on what the member knows alone.
    boolean isTaken() {
        return action() != null;
    }

    /// Of two histories, the one with a leader or with a majority of the voters goes on.
    boolean outvotes(JoinResponse own, Membership membership) {
        var others = conflicts(own);
        var voters =
                membership.voters().stream()
                        .filter(id ->
                                others.stream()
                                        .anyMatch(other -> other.getMemberId() == id.value()));
        return others.stream().anyMatch(Survey::leads)
                || 2 * voters.count() > membership.voters().size();
    }

    /// The request to the leaders of `cluster` that they add this member.
    Decision.Ask askToAdd(Intent intent, long cluster, Intent.Discovery way) {
        return new Decision.Ask(
                leaders(cluster),
                JoinRequest.newBuilder()
                        .setAction(Action.ADD)
                        .setCluster(cluster)
                        .setName(intent.name())
                        .setPeerAddress(intent.address().toString())
                        .setAdminToken(way.adminToken())
                        .build());
    }
}
