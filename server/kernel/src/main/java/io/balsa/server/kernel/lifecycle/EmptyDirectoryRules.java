package io.balsa.server.kernel.lifecycle;

import static io.balsa.server.kernel.lifecycle.Newcomers.describe;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.Identity;
import io.balsa.server.kernel.lifecycle.Decision.Ask;
import io.balsa.server.kernel.lifecycle.Decision.Refuse;
import io.balsa.server.kernel.lifecycle.Decision.Restore;
import io.balsa.server.kernel.lifecycle.Decision.Start;
import io.balsa.server.kernel.lifecycle.Decision.Wait;
import io.balsa.server.kernel.lifecycle.Intent.Added;
import io.balsa.server.kernel.lifecycle.Intent.Discovery;
import io.balsa.server.kernel.lifecycle.Intent.Initial;
import io.balsa.server.kernel.lifecycle.Intent.Joining;
import io.balsa.server.kernel.lifecycle.Intent.Unusable;
import io.balsa.server.kernel.lifecycle.LocalState.Empty;
import io.balsa.server.kernel.membership.Address;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinRequest.Action;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The part of the [LifecycleRules] for an empty directory: whether to found, join, restore or
/// wait.
record EmptyDirectoryRules(Intent intent, Survey survey) {
    /// Long enough for an election, and for tools that start a member just before they add it.
    private static final long ADDED_NANOS = SECONDS.toNanos(10);

    /// While no member responds. On a busy machine, a new JVM needs several attempts to complete a
    /// TLS handshake in time.
    private static final long NO_RESPONSE_NANOS = SECONDS.toNanos(60);

    private static final JoinRequest DESCRIBE = JoinRequest.getDefaultInstance();

    private static final String CANNOT_JOIN = "cannot join the cluster: ";

    Decision decide(Empty disk) {
        if (!survey.rejection().isEmpty()) {
            return new Refuse(CANNOT_JOIN + survey.rejection());
        }
        return switch (intent.way()) {
            case Unusable(var reason) -> new Refuse(reason);
            case Initial initial -> asInitial(initial, disk);
            case Joining joining -> asJoining(joining);
            case Added added -> asAdded(added);
            case Discovery discovery when discovery.joinsAnyName() -> discover(discovery, disk);
            case Discovery discovery ->
                    new EmptyDirectoryRules(intent, survey.withNameOf(intent))
                            .discover(discovery, disk);
        };
    }

    /// A member with a configured id may return empty: Raft does not count it before it has caught
    /// up. One without is told that it has lost its data, as in etcd.
    private Decision asInitial(Initial way, Empty disk) {
        var cluster = way.foundsAlone() ? intent.newCluster() : intent.cluster();
        var self = new Identity(cluster, way.self());
        var founding = new FoundingRules(intent, survey, disk);
        if (way.foundsAlone()) {
            var obstacle = founding.alone();
            obstacle = obstacle != null ? obstacle : founding.besideBackup();
            return obstacle != null ? obstacle : new Start(self, way.members(), "");
        }
        var obstacle = way.bootstraps() ? founding.besideBackup() : null;
        if (obstacle instanceof Decision.ReadBackups) {
            return obstacle;
        } else if ((intent.id() == null || obstacle != null)
                && way.members().size() > 1
                && !survey.isTaken()) {
            return new Ask(intent.contacts(), DESCRIBE);
        }
        var refusal = intent.id() == null ? refusalOfInitial(way, cluster) : null;
        if (refusal != null) {
            return refusal;
        } else if (obstacle != null
                && survey.from(cluster).noneMatch(each -> each.getCommitted().getIndex() > 1)) {
            return obstacle;
        }
        return way.bootstraps() ? new Start(self, way.members(), "") : new Start(self, "");
    }

    private @Nullable Refuse refusalOfInitial(Initial way, long cluster) {
        for (var response : survey.responses()) {
            var members = response.getMembersList();
            if (members.stream().allMatch(member -> member.getName().isEmpty())) {
                continue;
            }
            var own = members.stream().filter(each -> each.getId() == way.self().value()).findAny();
            if (response.getCluster() != cluster || own.isEmpty()) {
                return new Refuse(
                        ("%scluster %x is already running, with members at %s, and this member is"
                                        + " not one of its initial members. To join it, run"
                                        + " 'etcdctl member add' unless its address is listed, and"
                                        + " start with --initial-cluster-state existing")
                                .formatted(
                                        CANNOT_JOIN,
                                        response.getCluster(),
                                        Survey.addresses(response).toList()));
            }
            if (!own.get().getName().isEmpty()) {
                return hasLostItsData(own.get());
            }
        }
        return null;
    }

    private static Refuse hasLostItsData(JoinResponse.Member member) {
        return new Refuse(
                ("%smember %x has already been bootstrapped: it has run as \"%s\" at %s, but this"
                                + " data directory is empty. Start it with its data, or remove it"
                                + " ('etcdctl member remove %2$x') and add it again")
                        .formatted(
                                CANNOT_JOIN,
                                member.getId(),
                                member.getName(),
                                member.getPeerAddress()));
    }

    private static Start join(long cluster, long member) {
        var identity = new Identity(cluster, MemberId.of(member));
        return new Start(identity, "joining as " + identity);
    }

    private Decision asJoining(Joining way) {
        var id = requireNonNull(intent.id()).value();
        if (way.knowsCluster()) {
            return join(intent.cluster(), id);
        }
        if (!survey.isTaken()) {
            return new Ask(intent.contacts(), DESCRIBE);
        }
        var named = survey.withNameOf(intent);
        var cluster = named.prevailing(intent.name());
        return Stream.concat(Stream.ofNullable(cluster), named.responses().stream())
                .filter(response -> !response.hasNewcomer())
                .<Decision>map(response -> join(response.getCluster(), id))
                .findFirst()
                .orElseGet(() -> waitToJoin(named.describeProblems()));
    }

    private static Wait waitToJoin(String why) {
        return new Wait("waiting to join a cluster: " + why, true);
    }

    /// The id comes from a linearizable read, since a stale member could name a removed member that
    /// had the same address.
    private Decision asAdded(Added way) {
        if (!survey.isTaken()) {
            return new Ask(way.peers(), JoinRequest.newBuilder().setAction(Action.LIST).build());
        }
        var why =
                survey.describeProblems()
                        + ": check that a member is running, and that its cluster has a quorum";
        for (var response : survey.responses()) {
            for (var member : response.getMembersList()) {
                if (way.own().contains(Address.parse(member.getPeerAddress()))) {
                    return member.getName().isEmpty()
                            ? join(response.getCluster(), member.getId())
                            : hasLostItsData(member);
                }
            }
            why =
                    ("the cluster has no member with this member's peer address, only %s: add it"
                                    + " with 'etcdctl member add', or correct its advertised"
                                    + " address")
                            .formatted(Survey.addresses(response).toList());
        }
        var nanosMax = survey.hasReachedAny() ? ADDED_NANOS : NO_RESPONSE_NANOS;
        return survey.waitedNanos() < nanosMax ? waitToJoin(why) : new Refuse(CANNOT_JOIN + why);
    }

    private Decision discover(Discovery way, Empty disk) {
        if (!survey.isTaken()) {
            var addresses = new LinkedHashSet<>(intent.contacts());
            survey.knownAddresses(intent.address()).forEach(addresses::add);
            return new Ask(addresses, DESCRIBE);
        }
        if (survey.action() == Action.ADD) {
            return survey.responses().stream()
                    .<Decision>map(added -> join(added.getCluster(), added.getMemberId()))
                    .findFirst()
                    .orElseGet(() -> waitToJoin(survey.describeProblems()));
        }
        var cluster = survey.prevailing(intent.name());
        if (cluster != null) {
            return enter(cluster, way);
        } else if (!survey.isComplete()) {
            var remedy =
                    way.expectedVoters() > 1 ? Remedies.ALL_INITIAL_MEMBERS : "Start these members";
            return waitToJoin(survey.describeProblems() + ". " + remedy);
        } else if (way.expectedVoters() == 0) {
            return waitToJoin("there is no cluster yet; to found one, set --expect");
        }
        return survey.responses().stream().allMatch(JoinResponse::hasNewcomer)
                ? found(way, disk)
                : waitToJoin("a member of a cluster responds, but does not know the others yet");
    }

    /// A cluster that is forming has no quorum that could give this address another id.
    private Decision enter(JoinResponse cluster, Discovery way) {
        var id = cluster.getCluster();
        var own =
                survey.from(id)
                        .filter(JoinResponse::getIsForming)
                        .flatMap(each -> each.getMembersList().stream())
                        .filter(intent::isAddressOf)
                        .findFirst();
        if (own.isPresent()) {
            return join(id, own.get().getId());
        } else if (!survey.leaders(id).isEmpty()) {
            return survey.askToAdd(intent, id, way);
        }
        return waitToJoin(
                cluster.getIsForming()
                        ? "cluster %x is being founded by other members".formatted(id)
                        : ("cluster %x has no leader: start a majority of its members with their"
                                        + " data or, if that is lost, the one with the highest last"
                                        + " index with cluster.force_new")
                                .formatted(id));
    }

    /// Every address responds, and none is a member. The first process picks the initial members.
    private Decision found(Discovery way, Empty disk) {
        var self = Newcomers.self(intent, way, 0);
        var newcomers = Newcomers.of(self, survey);
        var expected = newcomers.expectedVoters();
        var candidates = newcomers.distinct();
        var joiners = candidates.stream().filter(each -> each.getExpectedVoters() == 0).toList();
        if (!newcomers.restored().isEmpty()) {
            return waitToJoin(describe(newcomers.restored()) + " will serve restored data");
        } else if (!joiners.isEmpty()) {
            return waitToJoin(describe(joiners) + " only joins: set the same --expect on all");
        } else if (candidates.size() < expected) {
            return waitToJoin(
                    "found %d of %d members, each with a name of its own: %s. %s"
                            .formatted(
                                    candidates.size(),
                                    expected,
                                    describe(newcomers.all()),
                                    Remedies.ALL_INITIAL_MEMBERS));
        }
        var founding = new FoundingRules(intent, survey, disk);
        var obstacle = expected == 1 ? founding.alone() : null;
        if (obstacle == null) {
            obstacle = way.restores() ? founding.besideLaterBackup() : founding.besideBackup();
        }
        if (obstacle != null) {
            return obstacle;
        } else if (!candidates.getFirst().equals(self)) {
            return waitToJoin(describe(candidates.subList(0, 1)) + " founds the cluster");
        }
        var identity = new Identity(intent.newCluster(), MemberId.of(1));
        var members = new TreeMap<MemberId, Address>();
        for (var each : candidates.subList(0, expected)) {
            members.put(MemberId.of(members.size() + 1L), Address.parse(each.getPeerAddress()));
        }
        var reason =
                "founding a cluster of %s: all join addresses respond, and none has data"
                        .formatted(describe(candidates.subList(0, expected)));
        return way.restores() ? new Restore(identity) : new Start(identity, members, reason);
    }
}
