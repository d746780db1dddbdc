package io.balsa.server.service.join;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.transport.Identity;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.runtime.Scheduler;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinRequest.Action;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Finds out from running members who a member without data is, if an operator has added it or it
/// is in a list of initial members. A member with join addresses runs [ClusterDiscovery] instead.
///
/// ## Invariants
///
/// - A member is recognized by its peer address, which no two members share. So a process that
///   crashes before it has stored its id gets the same one again.
/// - An id is taken only from a linearizable read. A stale member could name the id of a removed
///   member that had the same address.
/// - An id under which a member has started is never taken again: that member has acknowledged
///   entries that this process does not have. This check gives the operator a clear error. Safety
///   does not depend on it, since Raft does not count an empty member before it has caught up.
///
/// All members are called at once, so that those that are down cause no delay. State is confined to
/// the scheduler thread. Futures fail with a [JoinFailure].
public final class ClusterJoin {
    /// Long enough for an election, and for tools that start a member just before they add it.
    private static final long ADDED_TIMEOUT_NANOS = SECONDS.toNanos(10);

    /// While no member responds. On a busy machine, a new JVM needs several attempts to complete a
    /// TLS handshake in time.
    private static final long NO_RESPONSE_TIMEOUT_NANOS = SECONDS.toNanos(60);

    private static final long RETRY_NANOS = MILLISECONDS.toNanos(250);

    private static final Logger LOG = LoggerFactory.getLogger(ClusterJoin.class);

    private final Scheduler clock;
    private final PeerNetwork network;
    private final List<Address> peers;

    /// Makes a result of a response.
    @FunctionalInterface
    private interface Reader<T> {
        T read(JoinResponse response) throws JoinFailure;
    }

    /// @param peers the peer addresses of other members, at least one
    public ClusterJoin(Scheduler clock, PeerNetwork network, List<Address> peers) {
        this.clock = clock;
        this.network = network;
        this.peers = List.copyOf(peers);
    }

    /// The identity of a member that an operator has added.
    ///
    /// @param isOwn whether an address is one of this member's
    public CompletableFuture<Identity> asAdded(Predicate<Address> isOwn) {
        var request = JoinRequest.newBuilder().setAction(Action.LIST).build();
        return retry(request, response -> identity(response, isOwn), ADDED_TIMEOUT_NANOS);
    }

    /// Asks once to be added, and returns the new identity. If all rejections are retryable, so is
    /// the failure.
    ///
    /// @param leaders the members that may be the leader, at least one
    static CompletableFuture<Identity> add(
            Scheduler clock, PeerNetwork network, List<Address> leaders, JoinRequest request) {
        var search =
                new ClusterJoin(clock, network, leaders)
                .new Search<>(
                        request,
                        response ->
                                new Identity(
                                        response.getCluster(),
                                        MemberId.of(response.getMemberId())));
        clock.execute(() ->
                search.callAll(() ->
                        search.result.completeExceptionally(new JoinFailure(search.why(), true))));
        return search.result;
    }

    /// Fails if an initial member finds that its cluster, or another, is already running without
    /// waiting for it. Members that do not respond prove nothing.
    public CompletableFuture<?> checkIsNew(Identity self) {
        return probe(response -> {
            checkAwaits(response, self);
            throw new JoinFailure("another member may know more", true);
        });
    }

    /// The id of the cluster; empty if no member responds.
    public CompletableFuture<Optional<Long>> cluster() {
        return probe(JoinResponse::getCluster);
    }

    private static Identity identity(JoinResponse response, Predicate<Address> isOwn)
            throws JoinFailure {
        for (var member : response.getMembersList()) {
            if (isOwn.test(Address.parse(member.getPeerAddress()))) {
                checkUnstarted(member);
                return new Identity(response.getCluster(), MemberId.of(member.getId()));
            }
        }
        throw new JoinFailure(
                ("the cluster has no member with this member's peer address, only %s: add it with"
                                + " 'etcdctl member add', or correct its advertised address")
                        .formatted(addresses(response)),
                true);
    }

    private static void checkAwaits(JoinResponse response, Identity self) throws JoinFailure {
        var members = response.getMembersList();
        if (members.stream().allMatch(member -> member.getName().isEmpty())) {
            return;
        }
        for (var member : members) {
            if (response.getCluster() == self.cluster()
                    && member.getId() == self.member().value()) {
                checkUnstarted(member);
                return;
            }
        }
        throw new JoinFailure(
                ("cluster %x is already running, with members at %s, and this member is not one of"
                                + " its initial members. To join it, run 'etcdctl member add'"
                                + " unless its address is listed, and start with"
                                + " --initial-cluster-state existing")
                        .formatted(response.getCluster(), addresses(response)),
                false);
    }

    private static void checkUnstarted(JoinResponse.Member member) throws JoinFailure {
        if (!member.getName().isEmpty()) {
            throw new JoinFailure(
                    ("member %x has already been bootstrapped: it has run as \"%s\" at %s, but this"
                                    + " data directory is empty. Start it with its data, or remove"
                                    + " it ('etcdctl member remove %x') and add it again")
                            .formatted(
                                    member.getId(),
                                    member.getName(),
                                    member.getPeerAddress(),
                                    member.getId()),
                    false);
        }
    }

    private static List<String> addresses(JoinResponse response) {
        return response.getMembersList().stream().map(JoinResponse.Member::getPeerAddress).toList();
    }

    /// Calls each member once. Empty if none gives a result.
    private <T> CompletableFuture<Optional<T>> probe(Reader<T> reader) {
        var request = JoinRequest.newBuilder().setAction(Action.DESCRIBE).build();
        var search = new Search<>(request, response -> Optional.of(reader.read(response)));
        clock.execute(() -> search.callAll(() -> search.result.complete(Optional.empty())));
        return search.result;
    }

    private <T> CompletableFuture<T> retry(JoinRequest request, Reader<T> reader, long nanos) {
        var search = new Search<>(request, reader);
        clock.execute(() -> search.repeat(nanos));
        return search.result;
    }

    /// One request to all members. The first result, or the first final rejection, decides.
    private final class Search<T> {
        final CompletableFuture<T> result = new CompletableFuture<>();

        private final JoinRequest request;
        private final Reader<T> reader;
        private final Map<String, String> problems = new TreeMap<>();
        private final long startNanos = clock.nanoTime();
        private int callsInFlight;
        private boolean hasResponse;
        private String logged = "";

        Search(JoinRequest request, Reader<T> reader) {
            this.request = request;
            this.reader = reader;
        }

        String why() {
            return problems.entrySet().stream()
                    .map(problem -> problem.getKey() + ": " + problem.getValue())
                    .collect(Collectors.joining("; "));
        }

        void repeat(long timeoutNanos) {
            callAll(() -> {
                var why = why();
                var nanosMax = hasResponse ? timeoutNanos : NO_RESPONSE_TIMEOUT_NANOS;
                if (clock.nanoTime() - startNanos >= nanosMax) {
                    result.completeExceptionally(new JoinFailure(why, false));
                    return;
                }
                if (!why.equals(logged)) {
                    logged = why;
                    LOG.info("waiting to join the cluster: {}", why);
                }
                clock.schedule(() -> repeat(timeoutNanos), RETRY_NANOS);
            });
        }

        /// @param onUndecided runs if all calls end without a decision
        void callAll(Runnable onUndecided) {
            callsInFlight = peers.size();
            for (var peer : peers) {
                var _ =
                        network.call(peer, request)
                                .whenCompleteAsync(
                                        (response, failure) -> {
                                            onEnd(peer, response, failure);
                                            if (--callsInFlight == 0 && !result.isDone()) {
                                                onUndecided.run();
                                            }
                                        },
                                        clock);
            }
        }

        private void onEnd(
                Address peer, @Nullable JoinResponse response, @Nullable Throwable failure) {
            hasResponse |= response != null;
            try {
                result.complete(reader.read(accepted(response, failure)));
            } catch (JoinFailure problem) {
                problems.put(peer.toString(), String.valueOf(problem.getMessage()));
                if (!problem.isRetryable()) {
                    result.completeExceptionally(problem);
                }
            } catch (IllegalArgumentException malformed) {
                problems.put(peer.toString(), "invalid response: " + malformed.getMessage());
            }
        }

        private static JoinResponse accepted(
                @Nullable JoinResponse response, @Nullable Throwable failure) throws JoinFailure {
            if (response == null) {
                var why = FailureCauses.of(requireNonNull(failure)).getMessage();
                var advice = "check that it is running, and that its cluster has a quorum";
                throw new JoinFailure(
                        "no response from this peer address (%s): %s".formatted(why, advice), true);
            }
            if (response.hasNewcomer()) {
                throw new JoinFailure("it is not a member of a cluster yet", true);
            }
            if (!response.getError().isEmpty()) {
                throw new JoinFailure(response.getError(), response.getIsRetryable());
            }
            return response;
        }
    }
}
