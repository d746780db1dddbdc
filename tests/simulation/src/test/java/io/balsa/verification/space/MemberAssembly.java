package io.balsa.verification.space;

import io.balsa.raft.RaftNode;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.metrics.Observer;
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
        var environment =
                new RaftSetup.Environment(
                        given.runtime(),
                        SegmentedLog.open(disk.directory("log"), Deployment.FILE_BYTES),
                        DiskSnapshots.open(disk.directory("snapshots")),
                        given.transport(),
                        given.random(),
                        Observer.NONE);
        var setup =
                RaftSetup.of(
                                given.id(),
                                LibraryDeployment.TIMING,
                                Membership.ofVoters(given.addresses()),
                                environment,
                                new LibraryDeployment.Values())
                        .withDisk(new SharedDisk(disk.directory("space"), Deployment.FILE_BYTES));
        var nodes = List.<RaftNode<Integer>>of(Node.start(setup));
        return () -> nodes;
    }
}
