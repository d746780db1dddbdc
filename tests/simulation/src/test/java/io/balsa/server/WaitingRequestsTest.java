package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;

/// Requests of etcd's API, which has no way to deduplicate a write, while the leader is replaced.
class WaitingRequestsTest {
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(copyFromUtf8("a")).build();
    private static final RangeRequest GET =
            RangeRequest.newBuilder().setKey(copyFromUtf8("a")).build();

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final List<SimulatedServer> three =
            members.three(
                    Map.of(
                            "raft.heartbeat_interval_ms",
                            "100",
                            "raft.election_timeout_ms",
                            "1000",
                            "raft.election_timeout_max_ms",
                            "2000"));
    private final SimulatedServer leader = members.leader(three);
    private final List<SimulatedServer> followers = members.followers(three);
    private final KVGrpc.KVFutureStub kv =
            KVGrpc.newFutureStub(members.channel(followers.getLast()));

    @Test
    void requestsThatWereForwardedToAKilledLeaderContinueWithTheNextOne() {
        members.advance(Duration.ofSeconds(1));
        leader.crash();
        var put = kv.put(PUT);
        var get = kv.range(GET);
        members.advance(Duration.ofMillis(20));

        var resetAt = members.now();
        members.cluster().peers().resetConnectionsOf(leader.id());
        members.await(put);
        members.await(get);

        assertThat(members.now().minus(resetAt)).isLessThan(Duration.ofMillis(100));
        assertThat(members.await(kv.range(GET)).getKvs(0).getVersion()).isOne();
    }

    @Test
    void aNewLeaderEndsTheBackoff() {
        three.forEach(members::separate);
        members.await(() -> followers.getLast().state().leader() == null);
        var puts = new ArrayList<Future<?>>();
        for (var i = 0; i < 10; i++) { // Their retries are spread over the longest backoff.
            puts.add(kv.put(PUT));
            members.advance(Duration.ofMillis(20));
        }
        members.advance(Duration.ofSeconds(1));

        members.heal();
        members.await(() -> followers.getLast().state().leader() != null);
        members.advance(Duration.ofMillis(50));

        assertThat(puts).allMatch(put -> put.state() == Future.State.SUCCESS);
    }
}
