package io.balsa.server.service.join;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.transport.Identity;
import io.balsa.raft.transport.PrintableText;
import io.balsa.server.service.membership.Address;
import io.balsa.server.service.runtime.Scheduler;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;
import io.balsa.wire.v1.JoinResponse.Newcomer;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Lets a process without data join the cluster at its join addresses, or found one if there is
/// none. It repeats a [PeerSurvey] until one of these holds:
///
/// - **A cluster has a leader.** The process asks it to be added.
/// - **A cluster is forming, and lists this address.** The process takes that id. The first
///   election needs all initial members, so there is no quorum that could give it another.
/// - **Every address responds, all are without data, and they are enough.** The first of them, by
///   priority and name, picks a cluster id and the initial members, and starts. The others then
///   find a cluster that is forming.
///
/// ## Why there is never a second cluster
///
/// An address that does not respond may have data, so it prevents a founding. So does every member
/// of a cluster that this process has ever seen. Two foundings can still overlap, if the member
/// that bootstraps loses its disk or the processes resolve a name differently. But a process stores
/// one identity, and a cluster commits nothing without all its initial members. So at most one of
/// two clusters with a common member forms, and [MembershipWatchdog] dissolves the other.
///
/// A process that expects one voter and lists only itself has no one to ask, so
/// [LoneBootstrapCheck] keeps its cluster from growing.
///
/// Nothing is stored before the result, so a crash at any time only repeats the discovery. State is
/// confined to the scheduler thread.
public final class ClusterDiscovery {
    private static final long RETRY_NANOS_MIN = MILLISECONDS.toNanos(250);
    private static final long RETRY_NANOS_MAX = MILLISECONDS.toNanos(1_000);

    /// The reason for waiting may change with every attempt.
    private static final int ATTEMPTS_PER_LOG_LINE = 4;

    private static final Comparator<Newcomer> BOOTSTRAP_ORDER =
            Comparator.comparingInt(Newcomer::getPriority)
                    .reversed()
                    .thenComparing(Newcomer::getName)
                    .thenComparing(Newcomer::getPeerAddress);

    private static final Logger LOG = LoggerFactory.getLogger(ClusterDiscovery.class);

    private final Scheduler clock;
    private final PeerNetwork network;
    private final Applicant self;
    private final JoinResponse description;
    private final long newCluster;
    private final CompletableFuture<Result> result = new CompletableFuture<>();

    /// The members of the last cluster that was seen to have formed.
    private List<Address> knownMembers = List.of();

    private long attempts;
    private String logged = "";

    /// Who the process is.
    ///
    /// @param initialMembers the initial members if this one bootstraps the cluster; otherwise
    ///   empty
    public record Result(Identity identity, SortedMap<MemberId, Address> initialMembers) {}

    /// @param priority its priority as leader
    /// @param newCluster a random id, for the cluster that it may found
    public ClusterDiscovery(
            Scheduler clock, PeerNetwork network, Applicant self, int priority, long newCluster) {
        this.clock = clock;
        this.network = network;
        this.self = self;
        this.newCluster = newCluster;
        this.description =
                JoinResponse.newBuilder()
                        .setNewcomer(
                                Newcomer.newBuilder()
                                        .setName(self.name())
                                        .setPriority(priority)
                                        .setPeerAddress(self.address().toString())
                                        .setExpectedVoters(self.expectedVoters()))
                        .build();
    }

    /// Call it once. Fails with a [JoinFailure] if waiting cannot help.
    public CompletableFuture<Result> start() {
        clock.execute(this::survey);
        return result;
    }

    /// Serves the peer port until the member starts. Thread-safe.
    public JoinResponse serve(JoinRequest request) {
        return request.getAction() == JoinRequest.Action.DESCRIBE && !result.isDone()
                ? description
                : JoinResponse.newBuilder().setError("it is starting").setIsRetryable(true).build();
    }

    private void survey() {
        var names = new LinkedHashSet<>(self.joinAddresses());
        names.addAll(knownMembers);
        names.remove(self.address());
        var _ =
                PeerSurvey.of(network, names, JoinRequest.getDefaultInstance())
                        .thenAcceptAsync(this::decide, clock);
    }

    private void decide(PeerSurvey survey) {
        var cluster = survey.prevailing(self.name());
        if (cluster != null) {
            join(cluster, survey);
        } else if (!survey.isComplete()) {
            retry(survey.describeProblems());
        } else if (self.expectedVoters() == 0) {
            retry("there is no cluster yet; to found one, set --expect");
        } else if (survey.responses().stream().allMatch(JoinResponse::hasNewcomer)) {
            found(survey);
        } else {
            retry("a member of a cluster responds, but does not know the other members yet");
        }
    }

    private void join(JoinResponse cluster, PeerSurvey survey) {
        var id = cluster.getCluster();
        if (!cluster.getIsForming()) {
            knownMembers = PeerSurvey.addresses(cluster).map(Address::parse).toList();
        }
        var leaders = survey.leaders(id);
        var own =
                survey.from(id)
                        .filter(JoinResponse::getIsForming)
                        .flatMap(each -> each.getMembersList().stream())
                        .filter(member -> member.getPeerAddress().equals(self.address().toString()))
                        .findFirst();
        if (own.isPresent()) {
            succeed(new Identity(id, MemberId.of(own.get().getId())));
        } else if (leaders.isEmpty()) {
            retry(
                    cluster.getIsForming()
                            ? "cluster %x is being founded by other members".formatted(id)
                            : ("cluster %x has no leader: start a majority"
                                            + " of its members with their data")
                                    .formatted(id));
        } else {
            var _ =
                    ClusterJoin.add(clock, network, leaders, self.addition(id))
                            .whenCompleteAsync(this::onAdded, clock);
        }
    }

    private void onAdded(@Nullable Identity identity, @Nullable Throwable failure) {
        if (identity != null) {
            succeed(identity);
        } else if (failure instanceof JoinFailure known && known.isRetryable()) {
            retry(String.valueOf(known.getMessage()));
        } else if (failure != null) {
            result.completeExceptionally(failure);
        }
    }

    private void succeed(Identity identity) {
        LOG.info("joining as {}", identity);
        result.complete(new Result(identity, new TreeMap<>()));
    }

    private void found(PeerSurvey survey) {
        var all =
                Stream.concat(Stream.of(description), survey.responses().stream())
                        .map(JoinResponse::getNewcomer)
                        .sorted(BOOTSTRAP_ORDER)
                        .toList();
        var expected = all.stream().mapToInt(Newcomer::getExpectedVoters).max().orElse(0);
        var initialMembers = distinct(all);
        if (initialMembers.size() < expected) {
            retry(
                    ("found %d of the %d members that a new cluster"
                                    + " needs, each with a name of its own: %s")
                            .formatted(initialMembers.size(), expected, describe(all)));
        } else if (!initialMembers.getFirst().equals(description.getNewcomer())) {
            retry("%s founds the cluster".formatted(describe(initialMembers.subList(0, 1))));
        } else {
            var members = new TreeMap<MemberId, Address>();
            for (var each : initialMembers.subList(0, expected)) {
                members.put(MemberId.of(members.size() + 1L), Address.parse(each.getPeerAddress()));
            }
            LOG.info(
                    "founding a cluster of {}: all join addresses respond, and none has data",
                    describe(initialMembers.subList(0, expected)));
            result.complete(new Result(new Identity(newCluster, members.firstKey()), members));
        }
    }

    /// The first process with each address and each name.
    private static List<Newcomer> distinct(List<Newcomer> all) {
        var addresses = new HashSet<String>();
        var names = new HashSet<String>();
        var initialMembers = new ArrayList<Newcomer>();
        for (var each : all) {
            if (addresses.add(each.getPeerAddress())
                    && (each.getName().isEmpty() || names.add(each.getName()))) {
                initialMembers.add(each);
            }
        }
        return initialMembers;
    }

    private static String describe(List<Newcomer> initialMembers) {
        return String.join(
                ", ",
                initialMembers.stream()
                        .map(each -> each.getName() + " at " + each.getPeerAddress())
                        .distinct()
                        .toList());
    }

    private void retry(String why) {
        if (attempts++ % ATTEMPTS_PER_LOG_LINE == 0 && !why.equals(logged)) {
            logged = why;
            LOG.info("waiting to join a cluster: {}", PrintableText.of(why));
        }
        var slowdown = 1 + attempts / 20;
        clock.schedule(this::survey, Math.min(slowdown * RETRY_NANOS_MIN, RETRY_NANOS_MAX));
    }
}
