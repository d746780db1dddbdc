package io.balsa.raft.testkit.simulation;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.node.metrics.SnapshotMerge;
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
            case Event.SnapshotSaved _ -> coverage.count("snapshots built");
            case Event.SnapshotReceived _ -> coverage.count("snapshots received");
            case Event.SnapshotFailed _ -> coverage.count("snapshot transfers abandoned");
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
            case Effect.Blank _ -> coverage.count("elections won");
            case Effect.Forward _ -> coverage.count("proposals forwarded to the leader");
            case Effect.ReadAt _ -> coverage.count("reads confirmed by a quorum");
            case Effect.Reject _ -> coverage.count("proposals rejected");
            case Effect.RejectRead _ -> coverage.count("reads rejected");
            case Effect.Configure configured -> count(configured);
            case Effect.Accept _, Effect.Persist _, Effect.Send _, Effect.Commit _ -> {}
            case Effect.ChangeDone _ -> coverage.count("memberships changed");
            case Effect.RejectChange _ -> coverage.count("membership changes rejected");
            case Effect.TransferDone _ -> coverage.count("leaderships transferred");
            case Effect.RejectTransfer _ -> coverage.count("transfers rejected");
            case Effect.SendSnapshot _ -> coverage.count("snapshots sent");
            case Effect.CancelSnapshot _ -> coverage.count("snapshots cancelled");
            case Effect.DiscardSnapshot _ -> coverage.count("snapshots discarded");
            case Effect.Restore _ -> coverage.count("snapshots installed");
            case Effect.Purge _ -> coverage.count("purges requested");
            case Effect.RevertNoted _ -> coverage.count("reverted members readmitted");
            case Effect.ReportRevert _ -> coverage.count("reverted members isolated");
        }
    }

    private void count(Effect.Configure configured) {
        var before = checker.groupLogs().of(member).memberships();
        var promoted = configured.membership().voters();
        promoted.retainAll(before.latest().learners());
        promoted.forEach(_ -> coverage.count("learners promoted"));
        if (before.latest().isJoint()
                && !configured.membership().isJoint()
                && before.latestId().term() < configured.id().term()) {
            coverage.count("joint memberships ended by a later leader");
        }
    }
}
