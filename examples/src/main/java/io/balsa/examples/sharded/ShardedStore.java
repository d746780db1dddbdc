package io.balsa.examples.sharded;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftNode;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateMachines;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/// One process of the store: a host with replicas of some of the shards. Its methods block, so call
/// them on virtual threads.
final class ShardedStore implements AutoCloseable {
    /// Fixed for the life of the store, because it determines the shard of every key.
    static final int SHARDS = 16;

    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(30);

    private final Shards shards = new Shards();
    private final RaftHost<Long> host;

    /// This host has no replica of a key's shard.
    static final class NotHereException extends RuntimeException {
        private static final long serialVersionUID = 1;

        NotHereException(GroupId group) {
            super("this host has no replica of shard %d: try another".formatted(group.value()));
        }
    }

    /// The state machines of the running replicas.
    private static final class Shards implements StateMachines<Long> {
        private final Map<GroupId, Shard> running = new ConcurrentHashMap<>();

        @Override
        public Shard open(GroupId group) {
            var shard = new Shard();
            running.put(group, shard);
            return shard;
        }

        @Override
        public void close(GroupId group, StateMachine<Long> shard) {
            running.remove(group, shard);
        }

        /// Call this inside a read of the group, when its replica is certain to be running.
        Shard of(GroupId group) {
            return requireNonNull(running.get(group));
        }
    }

    /// @param hosts this host and the others, as `1=host:port,2=host:port`
    /// @param priority from 0 to 100; leaders move to the hosts with the highest
    ShardedStore(long id, String hosts, Path directory, int priority) throws IOException {
        host =
                RaftHost.of(shards)
                        .id(id)
                        .hosts(hosts)
                        .dataDirectory(directory)
                        .priority(priority)
                        .open();
    }

    RaftHost<Long> host() {
        return host;
    }

    /// Creates all shards on `hosts`, which must include this one, and waits for their leaders.
    void createShards(Set<MemberId> hosts) {
        for (var shard = 1; shard <= SHARDS; shard++) {
            host.create(new GroupId(shard), hosts).join();
        }
        host.groups().forEach(group -> node(group).await().leader(ELECTION_TIMEOUT).join());
    }

    /// Moves up to `count` of this host's replicas to a host that has none of their shards. Returns
    /// how many it has moved.
    int moveShards(MemberId to, int count) {
        var moved = 0;
        for (var group : host.groups()) {
            var node = host.node(group).orElse(null);
            if (moved >= count || node == null || hasVoterOn(to, node)) {
                continue;
            }
            try {
                host.move(group, RaftHost.hostOf(node.state().member()), to).join();
                moved++;
            } catch (CompletionException failure) {
                // This replica may only now have learned of another host's move.
                if (!(failure.getCause() instanceof IllegalStateException
                        && hasVoterOn(to, node))) {
                    throw failure;
                }
            }
        }
        return moved;
    }

    private static boolean hasVoterOn(MemberId host, RaftNode<?> node) {
        return node.state().committed().membership().voters().stream()
                .anyMatch(voter -> RaftHost.hostOf(voter).equals(host));
    }

    static GroupId shardOf(String key) {
        return new GroupId(1 + Math.floorMod(key.hashCode(), SHARDS));
    }

    void put(String key, String value) {
        node(shardOf(key)).propose(Shard.put(key, value)).join();
    }

    void delete(String key) {
        node(shardOf(key)).propose(Shard.delete(key)).join();
    }

    Optional<String> read(String key) {
        var group = shardOf(key);
        return node(group).read(Consistency.LINEARIZABLE, () -> shards.of(group).value(key)).join();
    }

    private RaftNode<Long> node(GroupId group) {
        return host.node(group).orElseThrow(() -> new NotHereException(group));
    }

    @Override
    public void close() {
        host.close();
    }
}
