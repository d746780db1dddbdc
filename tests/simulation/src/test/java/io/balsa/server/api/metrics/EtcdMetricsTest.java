package io.balsa.server.api.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.stream.Collectors.joining;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.SnapshotRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.Map;

/// The names and values that etcd's dashboards read. `tests/compatibility/metrics` compares them
/// with a real etcd.
class EtcdMetricsTest {
    private static final String PUT_A = "{'key':'YQ==','value':'MTI='}";
    private static final String PUT_B = "{'key':'Yg==','value':'MTI='}";
    private static final String KEY_A = "{'key':'YQ=='}";

    private static final String COUNTERS =
            """
            etcd_debugging_lease_granted_total etcd_debugging_lease_renewed_total
            etcd_debugging_lease_revoked_total etcd_debugging_mvcc_db_compaction_keys_total
            etcd_debugging_mvcc_events_total etcd_debugging_server_lease_expired_total
            etcd_mvcc_delete_total etcd_mvcc_put_total etcd_mvcc_range_total etcd_mvcc_txn_total
            etcd_network_client_grpc_received_bytes_total etcd_network_client_grpc_sent_bytes_total
            etcd_server_client_requests_total etcd_server_health_failures etcd_server_health_success
            etcd_server_heartbeat_send_failures_total etcd_server_leader_changes_seen_total
            etcd_server_learner_promote_successes etcd_server_proposals_failed_total
            etcd_server_read_indexes_failed_total etcd_server_slow_read_indexes_total
            grpc_server_handled_total grpc_server_msg_received_total grpc_server_msg_sent_total
            grpc_server_started_total
            """;

    private static final String GAUGES =
            """
            etcd_cluster_version etcd_debugging_auth_revision etcd_debugging_mvcc_compact_revision
            etcd_debugging_mvcc_current_revision etcd_debugging_mvcc_db_compaction_last
            etcd_debugging_mvcc_keys_total etcd_debugging_mvcc_slow_watcher_total
            etcd_debugging_mvcc_total_put_size_in_bytes etcd_debugging_mvcc_watch_stream_total
            etcd_debugging_mvcc_watcher_total etcd_disk_defrag_inflight
            etcd_disk_wal_write_bytes_total etcd_mvcc_db_open_read_transactions
            etcd_mvcc_db_total_size_in_bytes etcd_mvcc_db_total_size_in_use_in_bytes
            etcd_network_known_peers etcd_server_has_leader etcd_server_id etcd_server_is_leader
            etcd_server_is_learner etcd_server_proposals_applied_total
            etcd_server_proposals_committed_total etcd_server_proposals_pending
            etcd_server_quota_backend_bytes etcd_server_snapshot_apply_in_progress_total
            etcd_server_version
            """;

    private static final String HISTOGRAMS =
            """
            etcd_debugging_lease_ttl_total
            etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds
            etcd_debugging_snap_save_marshalling_duration_seconds
            etcd_debugging_snap_save_total_duration_seconds
            etcd_disk_backend_commit_duration_seconds etcd_disk_backend_defrag_duration_seconds
            etcd_disk_backend_snapshot_duration_seconds etcd_disk_wal_fsync_duration_seconds
            etcd_disk_wal_write_duration_seconds etcd_mvcc_hash_duration_seconds
            etcd_mvcc_hash_rev_duration_seconds etcd_server_range_duration_seconds
            etcd_server_request_duration_seconds etcd_snap_db_fsync_duration_seconds
            etcd_snap_db_save_total_duration_seconds etcd_snap_fsync_duration_seconds
            """;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    /// The text of one scrape.
    private record Scrape(String text) {
        double of(String series) {
            var line = text.lines().filter(each -> each.startsWith(series + " ")).findFirst();
            assertThat(line).as(series).isPresent();
            return Double.parseDouble(line.orElseThrow().substring(series.length()));
        }

        String names(String type) {
            return text.lines()
                    .filter(line -> line.matches("# TYPE (etcd|grpc_server)_\\w+ " + type))
                    .map(line -> line.split(" ", -1)[2])
                    .sorted()
                    .collect(joining(" "));
        }
    }

    @Test
    void hasTheNamesAndTypesOfEtcd() {
        var server = members.alone();
        http.post(server, "/v3/kv/range", KEY_A);

        var scrape = scrape(server);

        assertThat(scrape.names("counter")).isEqualToNormalizingWhitespace(COUNTERS);
        assertThat(scrape.names("gauge")).isEqualToNormalizingWhitespace(GAUGES);
        assertThat(scrape.names("histogram")).isEqualToNormalizingWhitespace(HISTOGRAMS);
    }

    @Test
    void showsTheStateOfAMember() {
        var server = members.alone(Map.of("limits.store_bytes_max", "10000000"));
        var before = scrape(server);
        http.post(server, "/v3/kv/put", PUT_A);

        var after = scrape(server);

        assertThat(after.text())
                .contains(
                        "\netcd_server_id{server_id=\"1\"} 1\n",
                        "\netcd_server_has_leader 1\n",
                        "\netcd_server_is_leader 1\n",
                        "\netcd_server_is_learner 0\n",
                        "\netcd_server_leader_changes_seen_total 1\n",
                        "\netcd_server_quota_backend_bytes 10000000\n",
                        "\netcd_debugging_mvcc_keys_total 1\n",
                        "\netcd_debugging_mvcc_current_revision 2\n",
                        "\netcd_debugging_mvcc_compact_revision -1\n");
        assertThat(after.of("etcd_mvcc_db_total_size_in_bytes")).isPositive();
        for (var series :
                new String[] {
                    "etcd_server_proposals_applied_total",
                    "etcd_disk_wal_write_bytes_total",
                    "etcd_disk_wal_fsync_duration_seconds_count",
                    "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"8.192\"}",
                    "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"+Inf\"}"
                }) {
            assertThat(after.of(series)).as(series).isGreaterThan(before.of(series));
        }
    }

    /// etcd does not count a compare-and-set as a transaction.
    @Test
    void countsOperationsByTheRulesOfEtcd() {
        var server = members.alone();
        var compare = "'compare':[{'key':'YQ==','target':'VERSION','version':'1'}]";
        var putA = "{'request_put':%s}".formatted(PUT_A);
        var putB = "{'request_put':%s}".formatted(PUT_B);
        var getA = "{'request_range':%s}".formatted(KEY_A);

        http.post(server, "/v3/kv/put", PUT_A);
        http.post(server, "/v3/kv/range", KEY_A);
        http.post(server, "/v3/kv/txn", "{%s,'success':[%s]}".formatted(compare, putA));
        assertThat(scrape(server).of("etcd_mvcc_txn_total")).isZero();
        http.post(server, "/v3/kv/txn", "{%s,'failure':[%s,%s]}".formatted(compare, putA, putB));
        http.post(server, "/v3/kv/txn", "{%s,'failure':[%s]}".formatted(compare, getA));
        http.post(server, "/v3/kv/deleterange", KEY_A);
        http.post(server, "/v3/kv/compaction", "{'revision':'4','physical':true}");

        var scrape = scrape(server);
        assertThat(scrape.of("etcd_mvcc_put_total")).isEqualTo(4);
        assertThat(scrape.of("etcd_debugging_mvcc_total_put_size_in_bytes")).isEqualTo(4 * 3);
        assertThat(scrape.of("etcd_mvcc_range_total")).isEqualTo(2 + 3);
        assertThat(scrape.of("etcd_mvcc_txn_total")).isEqualTo(2);
        assertThat(scrape.of("etcd_mvcc_delete_total")).isEqualTo(1);
        assertThat(scrape.of("etcd_debugging_mvcc_db_compaction_keys_total")).isEqualTo(2);
        assertThat(scrape.of("etcd_debugging_mvcc_db_compaction_last")).isPositive();
    }

    @Test
    void countsRenewalsAndExpirationsOnlyOnTheLeader() {
        var servers = members.three();
        var leader = members.leader(servers);
        var follower = members.followers(servers).getFirst();
        http.post(follower, "/v3/lease/grant", "{'ID':'1','TTL':'64'}");
        http.post(follower, "/v3/lease/grant", "{'ID':'2','TTL':'5'}");
        http.post(follower, "/v3/lease/keepalive", "{'ID':'1'}");
        http.post(follower, "/v3/lease/revoke", "{'ID':'1'}");

        members.advance(Duration.ofSeconds(10));

        for (var server : servers) {
            var scrape = scrape(server);
            var ifLeader = server.equals(leader) ? 1 : 0;
            assertThat(scrape.of("etcd_debugging_lease_granted_total")).isEqualTo(2);
            assertThat(scrape.of("etcd_debugging_lease_revoked_total")).isEqualTo(2);
            assertThat(scrape.of("etcd_debugging_lease_renewed_total")).isEqualTo(ifLeader);
            assertThat(scrape.of("etcd_debugging_server_lease_expired_total")).isEqualTo(ifLeader);
            assertThat(scrape.of("etcd_debugging_lease_ttl_total_bucket{le=\"32\"}")).isEqualTo(1);
            assertThat(scrape.of("etcd_debugging_lease_ttl_total_bucket{le=\"64\"}")).isEqualTo(2);
            assertThat(scrape.of("etcd_debugging_lease_ttl_total_sum")).isEqualTo(69);
            assertThat(scrape.of("etcd_server_heartbeat_send_failures_total")).isZero();
        }
    }

    /// etcd's alert on failed proposals must not fire because of a client's mistakes.
    @Test
    void doesNotCountARejectedWriteAsAFailedProposal() {
        var server = members.alone();

        assertThat(http.post(server, "/v3/kv/put", "{'key':'YQ==','lease':'7'}")).startsWith("404");

        assertThat(scrape(server).of("etcd_server_proposals_failed_total")).isZero();
    }

    @Test
    void showsRequestsThatWaitForAQuorumAndFail() {
        var server = members.withoutAQuorum();
        var failedBefore = scrape(server).of("etcd_server_proposals_failed_total");

        var write = http.sendAsync(server, "POST", "/kv/a", new byte[] {1});
        members.advance(Duration.ofSeconds(1));
        assertThat(scrape(server).of("etcd_server_proposals_pending")).isEqualTo(1);
        http.post(server, "/v3/kv/range", KEY_A);
        members.await(write);
        http.get(server, "/health");

        var scrape = scrape(server);
        assertThat(scrape.of("etcd_server_has_leader")).isZero();
        assertThat(scrape.of("etcd_server_proposals_pending")).isZero();
        assertThat(scrape.of("etcd_server_proposals_failed_total")).isEqualTo(failedBefore + 1);
        assertThat(scrape.of("etcd_server_slow_read_indexes_total")).isEqualTo(1);
        assertThat(scrape.of("etcd_server_read_indexes_failed_total")).isPositive();
        assertThat(scrape.of("etcd_server_health_failures")).isEqualTo(1);
    }

    @Test
    void countsHealthChecks() {
        var server = members.alone();
        http.get(server, "/health");
        http.get(server, "/readyz");
        http.get(server, "/readyz/non_learner");

        var scrape = scrape(server);

        var check = "{name=\"non_learner\",%stype=\"readyz\"}";
        assertThat(scrape.of("etcd_server_health_success")).isEqualTo(1);
        assertThat(scrape.of("etcd_server_healthcheck" + check.formatted(""))).isEqualTo(1);
        assertThat(
                        scrape.of(
                                "etcd_server_healthchecks_total"
                                        + check.formatted("status=\"success\",")))
                .isEqualTo(2);
    }

    @Test
    void countsCallsOfTheGatewayAndTimesThemIfExtensive() {
        var server = members.alone(Map.of("internal.extensive_metrics", "true"));
        var put = "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"}";
        var notFound = "grpc_server_handled_total{grpc_code=\"NotFound\"," + put;
        assertThat(scrape(server).of(notFound)).isZero();

        http.post(server, "/v3/kv/put", PUT_A, "grpc-metadata-client-api-version", "3.7");
        http.post(server, "/v3/kv/put", "{'key':'YQ==','lease':'7'}");

        assertThat(scrape(server).text().lines())
                .contains(
                        notFound + " 1",
                        "grpc_server_started_total{" + put + " 2",
                        "grpc_server_msg_sent_total{" + put + " 1",
                        "grpc_server_handling_seconds_count{" + put + " 2",
                        "etcd_server_client_requests_total"
                                + "{client_api_version=\"3.7\",type=\"unary\"} 1",
                        "etcd_server_request_duration_seconds_count"
                                + "{success=\"false\",type=\"Put\"} 1",
                        "etcd_server_apply_duration_seconds_count"
                                + "{op=\"Put\",success=\"true\",version=\"v3\"} 1",
                        "etcd_server_slow_apply_total 0");
    }

    @Test
    void followsALearnerFromItsSnapshotToItsPromotion() {
        var settings = VirtualMembers.settingsOfThree(Map.of());
        settings.forEach(each -> {
            each.put("cluster.bootstrap", "false");
            each.put("internal.log_retention_entries", "0");
            each.put("internal.log_retention_bytes", "0");
        });
        var leader = members.start(settings.getFirst());
        var learner = members.start(settings.get(1));
        http.post(leader, "/init", "");
        http.post(leader, "/kv/a", "1");
        var _ =
                AdminServiceGrpc.newBlockingStub(members.channel(leader))
                        .snapshot(SnapshotRequest.getDefaultInstance());
        members.await(() -> leader.state().log().purged().index() > 0);

        var address = learner.config().node().advertised();
        http.postJson(leader, "/add-learner", "[2,'%s']".formatted(address));
        members.advance(Duration.ofSeconds(1));
        var received = scrape(learner);
        http.postJson(leader, "/change-membership", "[1,2]");

        assertThat(received.of("etcd_server_is_learner")).isEqualTo(1);
        assertThat(received.of("etcd_network_snapshot_receive_success{From=\"1\"}")).isEqualTo(1);
        assertThat(received.of("etcd_network_snapshot_receive_inflights_total{From=\"1\"}"))
                .isZero();
        assertThat(received.of("etcd_snap_db_fsync_duration_seconds_count")).isEqualTo(1);
        var sent = scrape(leader);
        assertThat(sent.of("etcd_network_snapshot_send_success{To=\"2\"}")).isEqualTo(1);
        assertThat(sent.of("etcd_snap_fsync_duration_seconds_count")).isEqualTo(1);
        assertThat(sent.of("etcd_disk_backend_commit_duration_seconds_count")).isEqualTo(1);
        assertThat(sent.of("etcd_network_known_peers{Local=\"1\",Remote=\"2\"}")).isEqualTo(1);
        assertThat(sent.of("etcd_server_learner_promote_successes")).isEqualTo(1);
    }

    @Test
    void countsTheHeartbeatsThatAPausedLeaderSendsLate() {
        var leader = members.leader(members.three());
        var process = leader.running().process().control();

        process.pause();
        members.advance(Duration.ofMillis(300));
        process.resume();
        members.advance(Duration.ofSeconds(1));

        assertThat(scrape(leader).of("etcd_server_heartbeat_send_failures_total")).isEqualTo(1);
    }

    private Scrape scrape(SimulatedServer server) {
        return new Scrape(http.get(server, "/metrics"));
    }
}
