package io.balsa.server.kernel.lifecycle;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.data.Damage;
import io.balsa.raft.data.Damage.Kind;
import io.balsa.raft.data.Remedy;
import io.balsa.raft.managed.MemberData;
import io.balsa.server.kernel.lifecycle.Decision.Ask;
import io.balsa.server.kernel.lifecycle.Decision.Refuse;
import io.balsa.server.kernel.lifecycle.Decision.Repair;
import io.balsa.server.kernel.lifecycle.Decision.Start;
import io.balsa.server.kernel.lifecycle.Decision.Wait;
import io.balsa.server.kernel.lifecycle.Decision.Yield;
import io.balsa.server.kernel.lifecycle.Intent.Initial;
import io.balsa.server.kernel.lifecycle.LocalState.Stopped;
import io.balsa.server.kernel.membership.Address;
import io.balsa.wire.v1.JoinRequest;

import org.jspecify.annotations.Nullable;

import java.util.HashSet;

/// The part of the [LifecycleRules] for the data of a member that does not run yet: whether to
/// start, repair, force, wait or refuse.
record StoppedMemberRules(Intent intent, Survey survey) {

    Decision decide(Stopped disk) {
        var self = disk.identity();
        var damage = disk.damage();
        var isForced = intent.forcesNew() && !disk.wasForced() && !disk.isBlank();
        var successor =
                new SuccessorRules(intent, survey, disk, intent.others(self, disk.membership()));
        if (damage != null && damage.kind() == Kind.REPLAYABLE && intent.repairs()) {
            return new Repair();
        } else if (isForced) {
            return damage == null || damage.kind() == Kind.SHORT
                    ? successor.ofForced()
                    : new Refuse(damage.what() + " It cannot be forced. " + Remedies.SALVAGE);
        } else if (!disk.superseded().isEmpty()) {
            // The others may not have heard of its history before it stopped.
            var greeting = survey.isTaken() ? null : greeting(intent, disk);
            return greeting != null ? greeting : new Refuse(disk.superseded());
        } else if (disk.isJustRestored() && damage == null) {
            return successor.ofRestored();
        }
        var stored = disk.membership().addresses().get(self.member());
        var hasMoved =
                stored != null
                        && intent.address().port() != 0
                        && !stored.equals(intent.address().toString());
        if ((hasMoved || damage != null) && !survey.isTaken()) {
            var addresses =
                    damage == null
                            ? new HashSet<Address>()
                            : intent.others(self, disk.membership());
            if (hasMoved && survey.waitedNanos() == 0) { // Later, it could reach itself there.
                addresses.add(Address.parse(requireNonNull(stored)));
            }
            var request = JoinRequest.newBuilder().setWantsLog(survey.waitedNanos() > 0);
            return new Ask(
                    addresses,
                    damage == null
                            ? JoinRequest.getDefaultInstance()
                            : request.setCaller(disk.description()).build());
        }
        if (survey.responses().stream().anyMatch(each -> Survey.isFrom(each, self))) {
            return new Refuse(
                    ("the data directory is a copy of the data of member %s, which is running at"
                                    + " %s. To add a member, start it with an empty data directory")
                            .formatted(self.member(), stored));
        } else if (damage != null) {
            return ofDamaged(disk, damage);
        } else if (hasMoved && isLeftOver(disk, Address.parse(requireNonNull(stored)))) {
            return new Refuse(
                    ("the data directory holds a cluster of one that ran on loopback, at %s, but"
                                    + " the configuration names other members. To join them, empty"
                                    + " it. To keep its data, first start it without them, and run"
                                    + " 'balsa member move %s=%s'")
                            .formatted(stored, self.member(), intent.address()));
        }
        // It may have stopped between storing its identity and bootstrapping.
        return disk.isBlank()
                        && intent.way() instanceof Initial way
                        && way.bootstraps()
                        && way.self().equals(self.member())
                        && (way.foundsAlone()
                                ? intent.hasNameOf(self.cluster())
                                : self.cluster() == intent.cluster())
                ? new Start(self, way.members(), "")
                : new Start(self, "");
    }

    /// Such as the data that a package leaves at its installation. No other machine has ever been
    /// in that cluster, so it would serve beside the one that the configuration means.
    private boolean isLeftOver(Stopped disk, Address stored) {
        return disk.membership().members().size() == 1
                && disk.description().getPredecessorsCount() == 0
                && !intent.address().canReach(stored)
                && !intent.contacts().isEmpty()
                && !intent.mayFoundAlone();
    }

    /// The first request of a member that starts with a history; null if it has none, or no peers.
    /// One that is superseded has one, even if a leader has overwritten its committed entry.
    static @Nullable Ask greeting(Intent intent, Stopped disk) {
        var addresses = intent.others(disk.identity(), disk.membership());
        var hasHistory =
                disk.description().getCommitted().getIndex() > 1 || !disk.superseded().isEmpty();
        return !hasHistory || addresses.isEmpty()
                ? null
                : new Ask(
                        addresses, JoinRequest.newBuilder().setCaller(disk.description()).build());
    }

    /// The library's [MemberData#remedy] decides, unless histories conflict or the operator has
    /// forbidden repairs.
    private Decision ofDamaged(Stopped disk, Damage damage) {
        var self = disk.identity();
        var remedy = damage.kind() == Kind.SHORT ? Remedies.FORCE : Remedies.SALVAGE;
        if (!survey.conflicts(disk.description()).isEmpty()) {
            return survey.outvotes(disk.description(), disk.membership())
                    ? new Yield(Remedies.lostWrites(self.member().value()))
                    : new Wait(damage.what() + " " + Remedies.lostWrites(self.member().value()));
        } else if (!intent.repairs()) {
            return new Refuse(
                    ("%s Nothing was changed, because raft.repair_data is off. If the cluster has"
                                    + " other members, turn it on, or replace this member. If not:"
                                    + " %s")
                            .formatted(damage.what(), remedy));
        }
        var content = new MemberData.Content(disk.membership(), damage);
        var committed = Survey.id(disk.description().getCommitted());
        var peers = survey.peersOf(self).map(RepairMessages::peer).toList();
        return switch (MemberData.remedy(
                self.member(), content, committed, !intent.contacts().isEmpty(), peers)) {
            case Remedy.Quarantine _ -> new Repair();
            case Remedy.Restore(var plan) -> new Decision.Assemble(plan);
            // Its membership may have been lost too, so it waits for a leader's call.
            case Remedy.Stop _ when survey.waitedNanos() >= LifecycleRules.LEADER_CALL_NANOS ->
                    new Refuse(
                            "%s Nothing was changed, and no other member has the data. %s"
                                    .formatted(damage.what(), remedy));
            case Remedy.Stop _, Remedy.Wait _ ->
                    new Wait(
                            ("%s Waiting for another member that has the data; nothing is changed"
                                            + " until then. If no majority has it, start a member"
                                            + " with intact data with cluster.force_new. If there"
                                            + " is none: %s")
                                    .formatted(damage.what(), remedy));
        };
    }
}
