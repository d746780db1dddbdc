package io.balsa.server.kernel.lifecycle;

import io.balsa.server.kernel.lifecycle.Decision.Ask;
import io.balsa.server.kernel.lifecycle.Decision.Refuse;
import io.balsa.server.kernel.lifecycle.Decision.Wait;
import io.balsa.server.kernel.lifecycle.Intent.Discovery;
import io.balsa.server.kernel.lifecycle.LocalState.Stopped;
import io.balsa.server.kernel.membership.Address;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The part of the [LifecycleRules] that says when a forced or restored member may begin its new
/// cluster.
///
/// Once it has a leader, that cluster stops its predecessor, whose later writes it lacks. So the
/// member begins only while no cluster at its peers' addresses has a leader or could elect one. It
/// asks without describing itself, which leaves the others as they are.
///
/// @param peers the addresses in its configuration and in its stored membership
record SuccessorRules(Intent intent, Survey survey, Stopped disk, Set<Address> peers) {
    /// Decided before the data is changed, so that the member can still return to its cluster.
    Decision ofForced() {
        if (survey.action() == null) {
            return ask();
        }
        var own = disk.description();
        Predicate<JoinResponse> isRelated =
                other ->
                        other.getCluster() == own.getCluster()
                                || other.getPredecessorsList().contains(own.getCluster())
                                || areSiblings(own, other);
        return serving()
                .filter(isRelated)
                .<Decision>map(other ->
                        whileItServes(
                                ("not forcing a new cluster yet, because %s. To rejoin it, start"
                                                + " this member without cluster.force_new"
                                                + " (--force-new-cluster)%s. To replace it with"
                                                + " this member's data, stop its members")
                                        .formatted(
                                                describe(other),
                                                other.getCluster() == own.getCluster()
                                                        ? ""
                                                        : ", and with an empty data directory")))
                .findFirst()
                .orElseGet(() ->
                        survey.isComplete()
                                        || survey.waitedNanos() >= LifecycleRules.LEADER_CALL_NANOS
                                ? new Decision.Force()
                                : new Wait(
                                        "about to force a new cluster, unless the others respond",
                                        true));
    }

    /// One round without responses may be a lost packet. So a cluster counts as stopped only when
    /// it has been silent for a while.
    private static Wait whileItServes(String reason) {
        return new Wait(reason, false, true);
    }

    /// Whether two clusters were forced or restored from the same one, and not one from the other.
    static boolean areSiblings(JoinResponse one, JoinResponse other) {
        return one.getCluster() != other.getCluster()
                && !one.getPredecessorsList().contains(other.getCluster())
                && !other.getPredecessorsList().contains(one.getCluster())
                && one.getPredecessorsList().stream()
                        .anyMatch(other.getPredecessorsList()::contains);
    }

    /// A snapshot of etcd does not tell whose it is, so here any other cluster counts.
    Decision ofRestored() {
        if (survey.action() == null) {
            return ask();
        }
        var own = disk.identity().cluster();
        var rival = serving().filter(other -> other.getCluster() != own).findFirst();
        if (rival.isPresent()) {
            return beside(rival.get());
        } else if (survey.from(own).findAny().isPresent()) {
            return new Decision.ConfirmRestore();
        }
        return intent.way() instanceof Discovery way ? amongNewcomers(way) : afterCallers();
    }

    private Ask ask() {
        var addresses = new LinkedHashSet<>(peers);
        survey.knownAddresses(intent.address()).forEach(addresses::add);
        return new Ask(addresses, JoinRequest.getDefaultInstance());
    }

    /// The members of the clusters that have a leader, or could elect one.
    private Stream<JoinResponse> serving() {
        return survey.responses().stream()
                .filter(other -> !other.hasNewcomer() && survey.canServe(other.getCluster()));
    }

    private static String describe(JoinResponse other) {
        return "cluster %x is running, with members at %s"
                .formatted(other.getCluster(), Survey.addresses(other).toList());
    }

    /// A cluster that already lists this member was not founded just now. The operator then wants
    /// to go back to the backup once more.
    private Decision beside(JoinResponse rival) {
        var origin = disk.description().getOrigin();
        var hasSameData =
                survey.from(rival.getCluster()).anyMatch(each -> each.getOrigin() == origin);
        var isListed = Survey.addresses(rival).anyMatch(intent.address().toString()::equals);
        if (hasSameData && !isListed && intent.way() instanceof Discovery) {
            return new Decision.DiscardCopy(
                    "cluster %x was restored from the same data".formatted(rival.getCluster()));
        }
        return whileItServes(
                ("this member was restored, and does not serve yet, because %s. To rejoin it, empty"
                                + " this data directory, and add this member again. To replace it"
                                + " with the restored data, stop its members")
                        .formatted(describe(rival)));
    }

    /// Of several that were restored alike, the first founds the cluster, and the others join it.
    private Decision amongNewcomers(Discovery way) {
        var self = Newcomers.self(intent, way, disk.description().getOrigin());
        var newcomers = Newcomers.of(self, survey);
        var restored = newcomers.restored();
        var different = restored.stream().filter(each -> each.getOrigin() != self.getOrigin());
        var others = Newcomers.describe(different.toList());
        if (!others.isEmpty()) {
            return new Refuse(
                    ("this member and %s were restored from different data, or with different"
                                    + " options. Keep the member whose data you want, and empty the"
                                    + " data directories of the others")
                            .formatted(others));
        } else if (!restored.getFirst().equals(self)) {
            return new Wait(
                    Newcomers.describe(restored.subList(0, 1))
                            + " has the same restored data, and founds the cluster",
                    true);
        } else if (way.expectedVoters() <= 1) {
            return afterCallers();
        }
        var found = newcomers.distinct();
        if (found.size() >= way.expectedVoters() && survey.isComplete()) {
            return new Decision.ConfirmRestore();
        }
        return new Wait(
                ("this member was restored, and has found %d of %d members: %s. %sStart the others"
                                + " with empty data directories, or restored from the same data. To"
                                + " go on without them, lower --expect")
                        .formatted(
                                found.size(),
                                way.expectedVoters(),
                                Newcomers.describe(found),
                                survey.isComplete() ? "" : survey.describeProblems() + ". "),
                true);
    }

    /// Its configuration need not name the old members, but they know its address.
    private Decision afterCallers() {
        return survey.waitedNanos() < LifecycleRules.LEADER_CALL_NANOS
                ? new Wait(
                        "this member was restored, and first lets its former cluster call it", true)
                : new Decision.ConfirmRestore();
    }
}
