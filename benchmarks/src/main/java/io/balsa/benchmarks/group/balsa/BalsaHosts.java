package io.balsa.benchmarks.group.balsa;

import io.balsa.benchmarks.group.contender.HostContender;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftNode;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Balsa with its defaults, one replica of each group per process.
///
/// @param name `host` for a [RaftHost], `member` for a [RaftMember] with its one group
public record BalsaHosts(String name) implements HostContender {
    @Override
    public Host start(Placement placement) throws IOException {
        return name.equals("host") ? startHost(placement) : startMember(placement);
    }

    /// Each process creates a third of the groups.
    private static Host startHost(Placement placement) throws IOException {
        var host =
                RaftHost.of(_ -> BalsaOverSockets.machine())
                        .id(placement.id())
                        .hosts(addresses(placement))
                        .dataDirectory(placement.directory())
                        .open();
        var all = Set.of(MemberId.of(1), MemberId.of(2), MemberId.of(3));
        for (var group = placement.id(); group <= placement.groups(); group += all.size()) {
            var _ = host.create(new GroupId(group), all);
        }
        return () ->
                host.groups().stream()
                        .flatMap(group -> host.node(group).stream())
                        .<Replica>map(HostedReplica::new)
                        .toList();
    }

    private static Host startMember(Placement placement) throws IOException {
        if (placement.groups() != 1) {
            throw new IllegalArgumentException("a member has one group: use member:1");
        }
        var member =
                RaftMember.of(BalsaOverSockets.machine())
                        .id(placement.id())
                        .initialMembers(addresses(placement))
                        .dataDirectory(placement.directory())
                        .start();
        return () -> List.of(new HostedReplica(member));
    }

    private static String addresses(Placement placement) {
        return IntStream.range(0, placement.ports().size())
                .mapToObj(i -> (i + 1) + "=127.0.0.1:" + placement.ports().get(i))
                .collect(Collectors.joining(","));
    }

    private record HostedReplica(RaftNode<Boolean> node) implements Replica {
        @Override
        public boolean isLeader() {
            return node.state().role() instanceof Role.Leader;
        }

        @Override
        public void put(byte[] command, BiConsumer<@Nullable Object, @Nullable Throwable> done) {
            var _ =
                    node.propose(ByteBuffer.wrap(command), InProcessMembers.UNCOPIED)
                            .whenComplete(done);
        }
    }
}
