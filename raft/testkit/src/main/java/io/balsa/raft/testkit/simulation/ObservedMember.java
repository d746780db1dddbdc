package io.balsa.raft.testkit.simulation;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.testkit.checker.PropertyChecker;

import java.util.List;
import java.util.function.LongSupplier;

/// A member's core, observed by the [PropertyChecker].
///
/// @param digest of the present state of the state machine
record ObservedMember(
        MemberId member,
        PropertyChecker checker,
        Coverage coverage,
        Runnable onTurn,
        LongSupplier digest)
        implements Observer {
    @Override
    public void onEvent(Event event) {
        switch (event) {
            case Event.SnapshotSaved unused -> coverage.count("snapshots built");
            case Event.SnapshotReceived unused -> coverage.count("snapshots received");
            case Event.SnapshotFailed unused -> coverage.count("snapshot transfers abandoned");
            default -> {}
        }
        checker.onEvent(member, event);
    }

    @Override
    public void onEffects(List<Effect> effects) {
        onTurn.run();
        effects.forEach(this::count);
        checker.onEffects(member, effects);
    }

    @Override
    public void onMerge(SnapshotMerge merge) {
        coverage.count(merge.failure() == null ? "snapshots merged" : "snapshots not merged");
    }

    @Override
    public void onRestore(SnapshotMetadata snapshot) {
        coverage.count("states restored");
        checker.onRestored(member, snapshot, digest.getAsLong());
    }

    private void count(Effect effect) {
        switch (effect) {
            case Effect.Blank unused -> coverage.count("elections won");
            case Effect.Forward unused -> coverage.count("proposals forwarded to the leader");
            case Effect.ReadAt unused -> coverage.count("reads confirmed by a quorum");
            case Effect.Reject unused -> coverage.count("proposals rejected");
            case Effect.RejectRead unused -> coverage.count("reads rejected");
            case Effect.Configure configured -> count(configured);
            case Effect.Accept unused -> {}
            case Effect.Persist unused -> {}
            case Effect.Send unused -> {}
            case Effect.Commit unused -> {}
            case Effect.ChangeDone unused -> coverage.count("memberships changed");
            case Effect.RejectChange unused -> coverage.count("membership changes rejected");
            case Effect.TransferDone unused -> coverage.count("leaderships transferred");
            case Effect.RejectTransfer unused -> coverage.count("transfers rejected");
            case Effect.SendSnapshot unused -> coverage.count("snapshots sent");
            case Effect.CancelSnapshot unused -> coverage.count("snapshots cancelled");
            case Effect.DiscardSnapshot unused -> coverage.count("snapshots discarded");
            case Effect.Restore unused -> coverage.count("snapshots installed");
            case Effect.Purge unused -> coverage.count("purges requested");
            case Effect.RevertNoted unused -> coverage.count("reverted members readmitted");
            case Effect.ReportRevert unused -> coverage.count("reverted members isolated");
        }
    }

    private void count(Effect.Configure configured) {
        var before = checker.groupLogs().of(member).memberships();
        var promoted = configured.membership().voters();
        promoted.retainAll(before.latest().learners());
        promoted.forEach(unused -> coverage.count("learners promoted"));
        if (before.latest().isJoint()
                && !configured.membership().isJoint()
                && before.latestId().term() < configured.id().term()) {
            coverage.count("joint memberships ended by a later leader");
        }
    }
}
