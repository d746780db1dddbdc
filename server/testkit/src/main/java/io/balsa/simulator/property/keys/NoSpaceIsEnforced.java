package io.balsa.simulator.property.keys;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.CommandRules;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.Quota;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.raft.model.MemberId;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// No put is applied while the `NOSPACE` alarm is raised or the store has reached its quota, and
/// only then is one rejected for lack of space. A request to raise or clear the alarm is
/// acknowledged only if the alarm was in that state at some instant during the call.
public final class NoSpaceIsEnforced implements Property {
    private final World world;
    private final Ledger ledger;
    private final List<State> states = new ArrayList<>(List.of(new State(false, false)));
    private final Map<MemberId, Quota> quotas = new TreeMap<>();
    private final Set<List<?>> rejected = new HashSet<>();
    private boolean hasOverflowed;

    private record State(boolean isRaised, boolean isAtQuota) {
        boolean isFull() {
            return isRaised || isAtQuota;
        }
    }

    public NoSpaceIsEnforced(World world, Ledger ledger) {
        this.world = world;
        this.ledger = ledger;
        ledger.listen(this::onCommit);
    }

    /// A client sends a request.
    public Call begin() {
        return new Call();
    }

    /// A request that was sent.
    public final class Call {
        private final int firstState = states.size() - 1;

        private Call() {}

        /// A request to raise or clear the alarm has succeeded.
        public void onAlarmChanged(boolean isRaised) {
            require(
                    state -> state.isRaised == isRaised,
                    "the alarm is reported as %s, but was not"
                            .formatted(isRaised ? "raised" : "cleared"));
        }

        /// A put was rejected because the store is full.
        public void onStoreFull() {
            world.count("alarms: a put is rejected");
            require(State::isFull, "a put is rejected for lack of space, but there was space");
        }

        private void require(Predicate<State> atSomeInstant, String violation) {
            if (states.stream().skip(firstState).noneMatch(atSomeInstant)) {
                world.fail(NoSpaceIsEnforced.class, violation);
            }
        }
    }

    private void onCommit(Ledger.Commit commit) {
        var before = states.getLast();
        if (commit.result() instanceof KvResult.Rejected(_, var problem)) {
            // After an overflow, the cause is that of the first voter without space.
            if (problem.noSpaceCause() != null
                    && !isRepetition(commit.command())
                    && !before.isFull()) {
                onOverflow(commit.command());
            }
            return;
        }
        if (before.isFull() && !commit.changes().stream().allMatch(KeyChange::isDelete)) {
            world.fail(
                    getClass(),
                    "revision %d puts a key into a full store".formatted(ledger.revision()));
        }
        if (commit.command() instanceof Command.SetQuota(var member, var quota)) {
            if (quota.equals(Quota.NONE)) {
                quotas.remove(member);
            } else if (!quota.equals(Quota.UNKNOWN) || !quotas.containsKey(member)) {
                quotas.put(member, quota);
            }
        }
        var isRaised =
                commit.command() instanceof Command.RejectPuts(var rejects)
                        ? rejects
                        : before.isRaised;
        if (commit.command() instanceof Command.Compact
                || commit.command() instanceof Command.SetQuota
                || commit.command() instanceof Command.RejectPuts) {
            hasOverflowed &= ledger.store().space().hasOverflowed();
        }
        var withSpace = quotas.values().stream().filter(quota -> !isReached(quota)).count();
        if (quotas.values().stream().anyMatch(Quota::isDiskFull)) {
            var withDisk =
                    quotas.values().stream()
                            .filter(quota -> !quota.isDiskFull() && !quota.isAbsent());
            withSpace = Math.min(withSpace, withDisk.count());
        }
        var after =
                new State(
                        isRaised,
                        hasOverflowed || (!quotas.isEmpty() && 2 * withSpace <= quotas.size()));
        if (after.isAtQuota && !before.isAtQuota) {
            world.count("alarms: the store reaches its quota");
        }
        if (after.isRaised && !before.isRaised && commit.authBefore().isEnabled()) {
            world.count("alarms: raised with authentication enabled");
        }
        states.add(after);
    }

    /// A session repeats its first response, even if there is space by then.
    private boolean isRepetition(Command command) {
        return command instanceof Command.Execute(_, var serial, _)
                && serial != null
                && !rejected.add(List.of(serial.session(), serial.serial()));
    }

    /// A put that would cross the quota is rejected, and the store then counts as full.
    private void onOverflow(Command command) {
        var space = ledger.store().space();
        var bytesMax =
                command instanceof Command.Execute(var operation, _, _)
                        ? CommandFormat.size(operation, null) + 150L * CommandRules.parts(operation)
                        : 0;
        if (space.sizeBytes() + bytesMax < space.quota().bytes()) {
            world.fail(getClass(), "a put is rejected although it fits");
        }
        world.count("alarms: the store reaches its quota");
        hasOverflowed = true;
        states.add(new State(false, true));
    }

    private boolean isReached(Quota quota) {
        return quota.isDiskFull()
                || (quota.bytes() > 0 && ledger.store().space().sizeBytes() >= quota.bytes())
                || (quota.indexBytes() > 0
                        && ledger.store().space().indexBytes() >= quota.indexBytes());
    }
}
