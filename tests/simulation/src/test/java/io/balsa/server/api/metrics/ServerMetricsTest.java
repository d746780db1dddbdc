package io.balsa.server.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.model.Quota;
import io.balsa.raft.model.Role;
import io.balsa.server.StreamReader;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.SnapshotRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/// Triggers each event and checks that its meter changes.
class ServerMetricsTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void tracksASingleMember() {
        var server = members.alone(Map.of());
        members.await(() ->
                server.running().kernel().store().quotas().values().stream()
                        .anyMatch(quota -> !quota.equals(Quota.UNKNOWN)));
        var before = server.state().lastEntry().index();

        assertThat(value(server, "raft_current_term", ""))
                .isEqualTo((double) server.state().term());
        assertThat(value(server, "raft_state", "state=\"Leader\"")).isEqualTo(1);
        assertThat(value(server, "raft_state", "state=\"Follower\"")).isZero();
        assertThat(value(server, "raft_election_latency_ms_count", "")).isEqualTo(1);
        http.post(server, "/kv/key", "value");
        for (var name :
                new String[] {
                    "raft_commit_index",
                    "raft_applied_index",
                    "raft_log_length",
                    "storage_log_entries"
                }) {
            assertThat(value(server, name, "")).as(name).isEqualTo((double) before + 1);
        }
    }

    /// `etcdctl check datascale` cannot read the line with a label.
    @Test
    @EnabledOnOs(OS.LINUX)
    void showsTheMemoryOfTheProcessWithoutLabels() {
        assertThat(http.get(members.alone(), "/metrics"))
                .containsPattern("(?m)^process_resident_memory_bytes [1-9]");
    }

    @Test
    void countsStoreRequests() {
        var server = members.alone(Map.of("limits.request_bytes_max", "1000"));
        http.post(server, "/kv/a", "1234");
        http.post(server, "/write", "{'Set':{'key':'b','value':'12'}}");
        http.post(server, "/kv/b", "1");
        http.get(server, "/kv/a");
        http.post(server, "/kv/c", "x".repeat(1001));
        http.post(server, "/kv/gone", "");
        http.send(server, "DELETE", "/kv/gone", "");

        assertThat(value(server, "storage_keys_total", "")).isEqualTo(2);
        assertThat(value(server, "storage_size_bytes", "")).isEqualTo(1 + 4 + 1 + 1);
        assertThat(value(server, "storage_writes_total", "status=\"success\"")).isEqualTo(4);
        assertThat(value(server, "storage_writes_total", "status=\"error\"")).isEqualTo(1);
        assertThat(value(server, "storage_reads_total", "status=\"success\"")).isEqualTo(1);
        assertThat(value(server, "storage_deletes_total", "status=\"success\"")).isEqualTo(1);
        var created = value(server, "storage_snapshots_created_total", "");
        var _ =
                AdminServiceGrpc.newBlockingStub(members.channel(server))
                        .snapshot(SnapshotRequest.getDefaultInstance());
        members.await(() -> value(server, "storage_snapshots_created_total", "") == created + 1);
    }

    @Test
    void showsWhatClientsWatch() {
        var server = members.alone();
        try (var watches = new StreamReader<WatchRequest, WatchResponse>(members)) {
            var _ = WatchGrpc.newStub(members.channel(server)).watch(watches);
            var all = ByteString.copyFrom(new byte[1]);
            var create = WatchCreateRequest.newBuilder().setKey(all).setRangeEnd(all);
            watches.send(WatchRequest.newBuilder().setCreateRequest(create).build());
            assertThat(watches.next().getCreated()).isTrue();
            http.post(server, "/kv/a", "1");
            assertThat(watches.next().getEventsCount()).isEqualTo(1);

            members.await(() -> value(server, "watch_events_total", "") == 1);
            assertThat(value(server, "watch_streams", "")).isEqualTo(1);
            assertThat(value(server, "watch_watchers", "")).isEqualTo(1);
            assertThat(value(server, "watch_watchers_behind", "")).isZero();
        }
        members.await(() -> value(server, "watch_watchers", "") == 0);
    }

    @Test
    void countsReadsAndDeletesThatFail() {
        var server = members.alone(Map.of());

        http.get(server, "/kv/");
        http.send(server, "DELETE", "/kv/", "");

        assertThat(value(server, "storage_reads_total", "status=\"error\"")).isEqualTo(1);
        assertThat(value(server, "storage_deletes_total", "status=\"error\"")).isEqualTo(1);
    }

    /// What the new member lacks is no longer in the log.
    @Test
    void countsAnInstalledSnapshot() {
        var settings = VirtualMembers.settingsOfThree(Map.of());
        settings.forEach(each -> {
            each.put("cluster.bootstrap", "false");
            each.put("internal.log_retention_entries", "0");
            each.put("internal.log_retention_bytes", "0");
        });
        var first = members.start(settings.getFirst());
        var second = members.start(settings.get(1));
        http.post(first, "/init", "");
        http.post(first, "/kv/a", "1");
        var _ =
                AdminServiceGrpc.newBlockingStub(members.channel(first))
                        .snapshot(SnapshotRequest.getDefaultInstance());
        members.await(() -> first.state().log().purged().index() > 0);

        http.postJson(
                first, "/add-learner", "[2,'%s']".formatted(second.config().node().advertised()));

        members.await(() -> value(second, "storage_snapshots_restored_total", "") > 0);
        assertThat(value(second, "storage_snapshots_restored_total", "")).isEqualTo(1);
    }

    @Test
    void countsHttpResponses() {
        var server = members.alone();
        http.get(server, "/kv/a");
        http.get(server, "/kv/b");
        http.get(server, "/nowhere/at/all");

        var notThere = "endpoint=\"/kv/{key}\",method=\"GET\",node_id=\"1\",status=\"404\"";
        assertThat(value(server, "http_requests_total", notThere)).isEqualTo(2);
        assertThat(value(server, "http_requests_total", "endpoint=\"unknown\"")).isEqualTo(1);
        assertThat(value(server, "http_request_duration_ms_count", "endpoint=\"/kv/{key}\""))
                .isEqualTo(2);
    }

    @Test
    void followsElectionsAndReplication() {
        var servers = members.threeUnbootstrapped();
        var first = servers.getFirst();
        http.post(first, "/init", "");
        http.post(first, "/kv/a", "1");
        for (var id = 2; id <= 3; id++) {
            var peer = servers.get(id - 1).config().node().advertised();
            http.postJson(first, "/add-learner", "[%d,'%s']".formatted(id, peer));
        }
        http.postJson(first, "/change-membership", "[1,2,3]");
        var success = "peer=\"2\",status=\"success\"";
        var before = value(first, "raft_append_entries_total", success);

        http.post(first, "/kv/a", "2");
        http.post(first, "/kv/a", "3");

        members.await(() -> value(first, "raft_append_entries_total", success) > before);
        assertThat(value(first, "raft_replication_latency_ms_count", "peer=\"2\"")).isPositive();
        var latest = servers.getLast();
        assertThat(value(latest, "raft_vote_requests_total", "granted=\"true\"")).isZero();

        members.stop(first);

        members.await(() -> hasNewLeader(latest));
        var granted =
                value(servers.get(1), "raft_vote_requests_total", "granted=\"true\"")
                        + value(latest, "raft_vote_requests_total", "granted=\"true\"");
        assertThat(granted).isPositive();
    }

    private static boolean hasNewLeader(SimulatedServer server) {
        var leader = server.state().leader();
        return leader != null && leader.value() != 1;
    }

    /// A new leader probes for the point where its log matches that of a lagging member.
    @Test
    void followsConflictsOfLogs() {
        var servers = members.three();
        var id = Objects.requireNonNull(servers.getFirst().state().leader()).value();
        var leader = servers.get((int) id - 1);
        var lagging = id % 3 + 1;
        var heir = servers.get((int) (lagging % 3));
        var lags = servers.get((int) lagging - 1);
        members.await(() -> lags.state().appliedIndex() > 0);
        members.stop(lags);
        http.post(leader, "/kv/a", "1");
        members.await(() -> heir.state().appliedIndex() == leader.state().appliedIndex());
        members.stop(leader);

        lags.start();

        members.await(() -> heir.state().role() instanceof Role.Leader);
        var conflicts = "peer=\"%d\",status=\"conflict\"".formatted(lagging);
        http.post(heir, "/kv/a", "2");
        assertThat(value(heir, "raft_append_entries_total", conflicts)).isPositive();
    }

    @Test
    void showsTheMetersOfTheLibraryToo() {
        var server = members.alone();

        assertThat(value(server, "raft_leading", "")).isEqualTo(1);
        assertThat(value(server, "raft_entries_applied_total", "")).isNotNegative();
    }

    private String metrics(SimulatedServer server) {
        return http.get(server, "/metrics");
    }

    /// The value of the first line of this name whose labels contain `labels`.
    private double value(SimulatedServer server, String name, String labels) {
        var text = metrics(server);
        var line =
                Pattern.compile(
                                "^%s\\{[^\n]*%s[^\n]*\\} (\\S+)$"
                                        .formatted(name, Pattern.quote(labels)),
                                Pattern.MULTILINE)
                        .matcher(text);
        assertThat(line.find()).as(name + " {" + labels + "} in " + text).isTrue();
        return Double.parseDouble(line.group(1));
    }
}
