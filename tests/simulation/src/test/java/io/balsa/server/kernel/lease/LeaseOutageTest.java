package io.balsa.server.kernel.lease;

import static org.assertj.core.api.Assertions.assertThat;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import io.balsa.server.StreamReader;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseKeepAliveRequest;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.List;

/// Time in which a lease cannot be renewed is not held against its client.
@Tag("extended")
class LeaseOutageTest {
    private static final long LEASE = 7;
    private static final long TTL_SECONDS = 60;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private List<SimulatedServer> servers = List.of();

    enum Outage {
        FOLLOWERS_PAUSED,
        LEADER_AND_FOLLOWER_PAUSED,
        ALL_PAUSED,
        ALL_SEPARATED,
        ALL_DISKS_HANG,
        ALL_APPLY_THREADS_STALL,
        LEADER_AND_FOLLOWER_DOWN,
        ALL_DOWN
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatBacksOffCanRenewLongAfterAnOutage(Outage outage) {
        grantAt(members.three());
        members.advance(ofSeconds(19));

        endure(outage, ofSeconds(67));
        members.advance(ofSeconds(55));

        assertThat(renew()).isEqualTo(TTL_SECONDS);
    }

    @ParameterizedTest
    @EnumSource
    void aDeadClientsLeaseExpiresOneTtlAfterAnOutage(Outage outage) {
        grantAt(members.three());

        endure(outage, ofSeconds(200));
        members.advance(ofSeconds(TTL_SECONDS + 1));

        assertThat(remainingSeconds()).isEqualTo(-1);
    }

    @Test
    void aSoleMemberDoesNotCountItsPause() {
        grantAt(List.of(members.alone()));
        members.advance(ofSeconds(20));

        endure(Outage.ALL_PAUSED, ofSeconds(30));

        assertThat(remainingSeconds()).isBetween(39L, 40L);
    }

    /// Such an expiry would stay in the leader's log, and be committed after the outage.
    @Test
    void aLeaderProposesNoExpiryBeforeItNoticesTheOutage() {
        grantAt(members.three());
        members.advance(ofSeconds(TTL_SECONDS).minusMillis(200));

        endure(Outage.FOLLOWERS_PAUSED, ofSeconds(10));
        members.advance(ofSeconds(8));

        assertThat(renew()).isEqualTo(TTL_SECONDS);
    }

    /// Each leader lasts for less than the grace period.
    @Test
    void electionsDoNotKeepADeadClientsLeaseAlive() {
        grantAt(members.three());

        for (var led = 0; led < 2 * TTL_SECONDS + 6; led += 3) {
            members.advance(ofSeconds(3));
            endure(Outage.ALL_SEPARATED, ofSeconds(3));
        }

        assertThat(remainingSeconds()).isEqualTo(-1);
    }

    private void grantAt(List<SimulatedServer> cluster) {
        servers = cluster;
        var request = LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(TTL_SECONDS).build();
        var _ = LeaseGrpc.newBlockingStub(members.channel(servers.getFirst())).leaseGrant(request);
    }

    /// Returns when the cluster has a leader again.
    private void endure(Outage outage, Duration duration) {
        var followers = members.followers(servers);
        var victims =
                switch (outage) {
                    case FOLLOWERS_PAUSED -> followers;
                    case LEADER_AND_FOLLOWER_PAUSED, LEADER_AND_FOLLOWER_DOWN ->
                            List.of(members.leader(servers), followers.getFirst());
                    case ALL_PAUSED,
                            ALL_SEPARATED,
                            ALL_DISKS_HANG,
                            ALL_APPLY_THREADS_STALL,
                            ALL_DOWN ->
                            servers;
                };
        var repairs = victims.stream().map(victim -> inflict(outage, victim, duration)).toList();
        if (outage == Outage.ALL_DISKS_HANG || outage == Outage.ALL_APPLY_THREADS_STALL) {
            // Only a write reveals it.
            var other = LeaseGrantRequest.newBuilder().setTTL(1).build();
            var _ = LeaseGrpc.newFutureStub(members.channel(servers.getFirst())).leaseGrant(other);
        }
        members.advance(duration);
        repairs.forEach(Runnable::run);
        members.advance(ofMillis(1));
        members.await(() ->
                servers.stream()
                        .allMatch(each -> each.running().kernel().probes().leader().hasLeader()));
    }

    private Runnable inflict(Outage outage, SimulatedServer victim, Duration duration) {
        return switch (outage) {
            case FOLLOWERS_PAUSED, LEADER_AND_FOLLOWER_PAUSED, ALL_PAUSED -> {
                var process = victim.running().process().control();
                process.pause();
                yield process::resume;
            }
            case ALL_SEPARATED -> {
                members.separate(victim);
                yield members::heal;
            }
            case ALL_DISKS_HANG -> {
                victim.host().machine().hangDisk();
                yield victim.host().machine()::unhangDisk;
            }
            case ALL_APPLY_THREADS_STALL -> {
                victim.running().process().control().stall("apply", duration.toNanos());
                yield () -> {};
            }
            case LEADER_AND_FOLLOWER_DOWN, ALL_DOWN -> {
                victim.crash();
                yield victim::start;
            }
        };
    }

    private long renew() {
        var stream = new StreamReader<LeaseKeepAliveRequest, LeaseKeepAliveResponse>(members);
        var _ = LeaseGrpc.newStub(members.channel(members.leader(servers))).leaseKeepAlive(stream);
        stream.send(LeaseKeepAliveRequest.newBuilder().setID(LEASE).build());
        return stream.next().getTTL();
    }

    private long remainingSeconds() {
        return LeaseGrpc.newBlockingStub(members.channel(members.leader(servers)))
                .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder().setID(LEASE).build())
                .getTTL();
    }
}
