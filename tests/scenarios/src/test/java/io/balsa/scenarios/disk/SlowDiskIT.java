package io.balsa.scenarios.disk;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberProcess;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.ConnectivityState;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/// A member whose file system is frozen keeps serving, and then steps aside.
@Tag("nightly")
class SlowDiskIT {
    private static final int KEYS = 300;

    @RegisterExtension private final Cluster cluster = new Cluster();

    private final Map<Integer, LoopDisk> disks = new TreeMap<>();

    @BeforeEach
    void start() throws Exception {
        var reason = LoopDisk.unavailableReason(cluster.directory());
        assumeTrue(reason.isEmpty(), () -> "needs root and loop devices: " + reason.orElse(""));
        cluster.start(
                3,
                member -> {
                    var disk = new LoopDisk(member.dataDirectory());
                    disks.put(member.id(), disk);
                    cluster.closeAfterTest(disk);
                    disk.create(512);
                    member.set("internal.log_segment_bytes", 1 << 20)
                            .set("snapshot.entries_max", 100);
                });
        for (var member : cluster.members()) {
            cluster.put(member, "key", "first");
        }
        cluster.awaitResponse(cluster.awaitLeader(), "/cluster/health", 200, "\"HEALTHY\"");
    }

    /// A process that is blocked on a frozen file system cannot be killed.
    @AfterEach
    void thawDisks() throws IOException {
        for (var disk : disks.values()) {
            disk.thaw();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatItHasAcknowledgedSurvivesAPowerCutOfAll(boolean isLeader) throws Exception {
        var leader = cluster.awaitLeader();
        var slow = isLeader ? leader : cluster.without(leader).getFirst();
        diskOf(slow).freeze();
        for (var i = 0; i < KEYS; i++) {
            assertThat(slow.http().put("key" + i, "value" + i)).isTrue();
        }

        var others = cluster.without(slow);
        for (var member : others) {
            member.kill();
        }
        for (var member : cluster.members()) {
            diskOf(member).cutPower(member);
        }
        // With only one of the two that have the entries.
        slow.start();
        others.getFirst().start();

        for (var i = 0; i < KEYS; i++) {
            cluster.awaitValue(slow, "key" + i, "value" + i);
        }
    }

    @Test
    void beyondItsMemoryItShedsItsClientsButNotItsProbes() throws Exception {
        var leader = cluster.awaitLeader();
        var slow = cluster.without(leader).getFirst();
        var channel = cluster.connect(slow);
        var keys = KVGrpc.newBlockingStub(channel);
        var get = RangeRequest.newBuilder().setKey(copyFromUtf8("key")).build();
        assertThat(keys.range(get).getCount()).isOne();

        diskOf(slow).freeze();
        for (var i = 0; i < 40; i++) {
            cluster.put(leader, "large", "x".repeat(500_000));
        }

        cluster.await(
                "it is disconnected", () -> channel.getState(false) != ConnectivityState.READY);
        assertThatThrownBy(() -> keys.range(get)).hasMessageStartingWith("UNAVAILABLE");
        var health = HealthGrpc.newBlockingStub(cluster.connect(slow));
        assertThat(health.check(HealthCheckRequest.getDefaultInstance()).getStatus())
                .isEqualTo(ServingStatus.NOT_SERVING);
        assertThat(slow.http().get("/livez").isOk()).isTrue();
        assertThat(slow.http().get("/readyz").matches(503, "stepped aside")).isTrue();
        cluster.awaitResponse(leader, "/cluster/health", 200, "its disk is far behind");

        diskOf(slow).thaw();
        cluster.awaitResponse(slow, "/readyz", 200, "ok");
        assertThat(keys.withWaitForReady().range(get).getCount()).isOne();
        assertThat(slow.log()).containsOnlyOnce("stepping aside");
    }

    @Test
    void theVerdictNamesADiskThatStallsAgainAndAgain() throws Exception {
        var leader = cluster.awaitLeader();
        var slow = cluster.without(leader).getFirst();
        cluster.repeat(i -> {
            slow.http().put("key", "" + i);
            MILLISECONDS.sleep(50);
        });

        var named = "%d has a slow disk: fsync p99 \\d{3,} ms, the others".formatted(slow.id());
        cluster.await(
                "the verdict names it",
                () -> {
                    stall(slow);
                    return leader.http().get("/cluster/health").matches(200, named);
                });
    }

    private LoopDisk diskOf(MemberProcess member) {
        return requireNonNull(disks.get(member.id()));
    }

    private void stall(MemberProcess member) throws Exception {
        diskOf(member).freeze();
        MILLISECONDS.sleep(400);
        diskOf(member).thaw();
        assertThat(member.http().get("/livez").isOk()).isTrue();
    }
}
