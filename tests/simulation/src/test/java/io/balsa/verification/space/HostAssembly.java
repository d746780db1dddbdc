package io.balsa.verification.space;

import io.balsa.base.Disk;
import io.balsa.base.thread.OpenResources;
import io.balsa.raft.RaftNode;
import io.balsa.raft.core.Limits;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.host.HostSetup;
import io.balsa.raft.host.RunningHost;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.options.SnapshotOptions;
import io.balsa.raft.testkit.world.SimulatedDisk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/// A `RaftHost` with small files. Its limits and its snapshot policy are defaults that a small disk
/// never reaches. The last host creates the groups, and keeps their leaders.
record HostAssembly(int groups, int segmentBytes) implements LibraryDeployment.Assembly {
    @Override
    public Supplier<List<RaftNode<Integer>>> start(LibraryDeployment.Resources given)
            throws IOException {
        var defaults = HostSetup.HostOptions.DEFAULT;
        var host =
                RunningHost.open(
                        new HostSetup<>(
                                given.id(),
                                given.addresses(),
                                new HostSetup.HostOptions(
                                        defaults.memoryBytesMax(),
                                        defaults.logBytesMax(),
                                        groups,
                                        defaults.electionsMax(),
                                        false),
                                new HostSetup.GroupSettings(
                                        LibraryDeployment.TIMING,
                                        Limits.DEFAULT,
                                        NodeLimits.DEFAULT,
                                        ProtocolOptions.DEFAULT,
                                        SnapshotOptions.DEFAULT),
                                new HostSetup.Environment(
                                        given.runtime(),
                                        new Directories(given.disk()),
                                        segmentBytes,
                                        given.transport(),
                                        given.random(),
                                        new OpenResources()),
                                given.machines()::apply,
                                setup -> setup));
        if (given.id().equals(given.addresses().lastKey()) && host.groups().isEmpty()) {
            for (var group = 1; group <= groups; group++) {
                var _ = host.create(new GroupId(group), given.addresses().keySet());
            }
        }
        return () -> host.groups().stream().flatMap(id -> host.node(id).stream()).toList();
    }

    @Override
    public String snapshots() {
        return "snapshots/1";
    }

    private record Directories(SimulatedDisk disk) implements HostSetup.HostDisk {
        @Override
        public Disk directory(String name) {
            return disk.directory(name);
        }

        @Override
        public void delete(String name) throws IOException {
            for (var file : directory(name).list()) {
                directory(name).delete(file);
            }
        }

        @Override
        public Path path(String name) {
            throw new UnsupportedOperationException("a simulated disk has no paths");
        }
    }
}
