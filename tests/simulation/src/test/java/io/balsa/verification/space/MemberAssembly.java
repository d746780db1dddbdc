package io.balsa.verification.space;

import io.balsa.base.thread.OpenResources;
import io.balsa.raft.RaftNode;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.recovery.MemberRecovery;
import io.balsa.raft.node.space.SharedDisk;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;

/// A `RaftMember` as its builder assembles it, with small files. Its snapshot policy is the
/// default, which a small disk never reaches.
final class MemberAssembly implements LibraryDeployment.Assembly {
    @Override
    public Supplier<List<RaftNode<Integer>>> start(LibraryDeployment.Resources given)
            throws IOException {
        var disk = given.disk();
        var space = new SharedDisk(disk.directory("space"), Deployment.FILE_BYTES);
        MemberRecovery.Starter<Integer> starter =
                (log, snapshots, transport) -> {
                    var environment =
                            new RaftSetup.Environment(
                                    given.runtime(),
                                    log,
                                    snapshots,
                                    transport,
                                    given.random(),
                                    Observer.NONE);
                    var setup =
                            RaftSetup.of(
                                    given.id(),
                                    LibraryDeployment.TIMING,
                                    Membership.ofVoters(given.addresses()),
                                    environment,
                                    given.machines().apply(GroupId.FIRST));
                    return Node.start(setup.withDisk(space));
                };
        var member =
                MemberRecovery.start(
                        new MemberRecovery.Setup<>(
                                given.id(),
                                given.addresses().keySet(),
                                LibraryDeployment.TIMING,
                                NodeLimits.DEFAULT,
                                new SegmentFiles(disk.directory("log"), Deployment.FILE_BYTES),
                                disk.directory(snapshots()),
                                disk.directory("recovery"),
                                true,
                                space,
                                given.runtime(),
                                given.transport(),
                                new OpenResources(),
                                starter));
        return () -> List.of(member);
    }

    @Override
    public String snapshots() {
        return "snapshots";
    }
}
