package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.main.FeatureList;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.startup.OpenPorts;
import io.balsa.server.main.startup.StartException;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

class ServerIT {
    @RegisterExtension final TestCluster members = new TestCluster();

    @Test
    void leadsASingleMemberClusterAndReportsItsPorts() throws Exception {
        var server = members.alone();

        assertThat(server.clientAddress().port()).isPositive();
        assertThat(server.peerAddress().port()).isPositive();
        assertThat(server.state().role()).isEqualTo(new Role.Leader());
    }

    @Test
    void releasesItsPortsAndDirectoryOnClose() throws Exception {
        var directory = members.directory();
        var server = members.start(TestCluster.settings(directory));
        server.close();

        assertThat(server.termination()).succeedsWithin(60, TimeUnit.SECONDS);
        assertThatThrownBy(() -> connect(server.clientAddress())).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> connect(server.peerAddress())).isInstanceOf(IOException.class);
        var again = members.start(TestCluster.settings(directory));
        TestCluster.awaitLeader(again);
        assertThat(again.state().term()).isGreaterThan(1);
    }

    @Test
    void reportsWhichPortIsInUseAndWhichKeyChangesIt() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var address = "127.0.0.1:" + taken.getLocalPort();
            for (var key : new String[] {"node.listen_addr", "http.listen_addr"}) {
                var settings = new HashMap<>(TestCluster.settings(members.directory()));
                settings.put(key, address);

                assertThatThrownBy(() -> members.start(settings))
                        .isInstanceOf(StartException.class)
                        .hasMessageContaining(address + ": Address already in use;")
                        .hasMessageContaining(key)
                        .message()
                        .doesNotContain("\n");
            }
        }
    }

    @Test
    void leavesNothingBehindWhenItCannotStart() throws Exception {
        var directory = members.directory();
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var settings = new HashMap<>(TestCluster.settings(directory));
            settings.put("http.listen_addr", "127.0.0.1:" + taken.getLocalPort());
            assertThatThrownBy(() -> members.start(settings)).isInstanceOf(StartException.class);
        }

        TestCluster.awaitLeader(members.start(TestCluster.settings(directory)));
    }

    /// The features start after the Raft node, which must then be stopped again.
    @Test
    void aFeatureThatCannotStartLeavesTheDataAsItWas() throws Exception {
        var settings = TestCluster.settings(members.directory());
        var first = members.start(settings);
        first.ready().join();
        var entries = first.state().lastEntry().index();
        first.close();
        var unusable = new HashMap<>(settings);
        unusable.put("backup.url", members.directory().toString());
        unusable.put("backup.key_file", members.directory().resolve("missing").toString());

        assertThatThrownBy(() -> members.start(unusable))
                .isInstanceOf(StartException.class)
                .hasMessageStartingWith("cannot use backup.url: ");

        var restarted = members.start(settings);
        restarted.ready().join();
        assertThat(restarted.state().lastEntry().index()).isGreaterThan(entries);
    }

    /// The exit code after a signal depends on it.
    @Test
    void reportsAFailedStartBeforeItClosesItsParts() throws Exception {
        var settings = new HashMap<>(TestCluster.settings(members.directory()));
        settings.put("http.listen_addr", "192.0.2.1:0");
        var config = ConfigReader.withoutFile(settings);
        var failure = new CompletableFuture<Throwable>();
        var meanwhile = failure.thenApply(_ -> catchThrowable(() -> Server.start(config)));

        assertThatThrownBy(() -> Server.start(config, OpenPorts.ALL, FeatureList.all(), failure))
                .isSameAs(failure.getNow(null));
        assertThat(meanwhile.join()).hasMessageContaining("is in use");
    }

    @Test
    void reportsANonLocalListenAddress() throws Exception {
        for (var nowhere : new String[] {"192.0.2.1:0", "no-such-host.invalid:0"}) {
            for (var key : new String[] {"node.listen_addr", "http.listen_addr"}) {
                var settings = new HashMap<>(TestCluster.settings(members.directory()));
                settings.put(key, nowhere);

                assertThatThrownBy(() -> members.start(settings))
                        .isInstanceOf(StartException.class)
                        .hasMessageContaining(nowhere)
                        .hasMessageContaining(key);
            }
        }
    }

    @Test
    void rejectsTheDirectoryOfAnotherMemberOrCluster() throws Exception {
        var directory = members.directory();
        members.start(TestCluster.settings(directory)).close();

        rejects(directory.toString(), Map.of("node.node_id", "2"), "belongs to");
        rejects(directory.toString(), Map.of("cluster.name", "other"), "belongs to cluster");
    }

    @Test
    void rejectsADirectoryThatIsInUse() throws Exception {
        var directory = members.directory();
        members.start(TestCluster.settings(directory));

        rejects(directory.toString(), Map.of(), "is in use");
    }

    @Test
    void rejectsADirectoryOfAnotherFormat() throws Exception {
        var directory = members.directory();
        members.start(TestCluster.settings(directory)).close();
        try (var stopped = DataDirectory.openExisting(directory)) {
            stopped.raiseVersion(9);
        }

        rejects(directory.toString(), Map.of(), "version 9");
    }

    @Test
    void rejectsADirectoryThatCannotBeWritten() throws Exception {
        var file = Files.createFile(members.directory().resolve("file"));

        rejects(file.resolve("data").toString(), Map.of(), "cannot use the data directory");
        rejects(file.toString(), Map.of(), "cannot use the data directory");
        rejects("/proc/balsa", Map.of(), "cannot use the data directory /proc/balsa");
    }

    @Test
    void reportsAllPreflightFailuresAtOnce() throws Exception {
        var file = Files.createFile(members.directory().resolve("file"));
        try (var peers = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var clients = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var settings = new HashMap<>(TestCluster.settings(file));
            settings.put("node.listen_addr", "127.0.0.1:" + peers.getLocalPort());
            settings.put("http.listen_addr", "127.0.0.1:" + clients.getLocalPort());

            assertThatThrownBy(() -> members.start(settings))
                    .isInstanceOf(StartException.class)
                    .message()
                    .satisfies(message -> assertThat(message.lines()).hasSize(3))
                    .contains(
                            "cannot use the data directory " + file,
                            "cannot listen for peers at 127.0.0.1:" + peers.getLocalPort(),
                            "cannot listen for clients at 127.0.0.1:" + clients.getLocalPort());
        }
    }

    @Test
    void startsWithoutHttp() throws Exception {
        var server = members.alone(Map.of("http.enabled", "false", "http.port", "0"));

        assertThat(server.clientAddress().port()).isPositive();
    }

    @Test
    void restartsAfterItsPeerListHasChanged() throws Exception {
        var settings = new HashMap<>(TestCluster.settings(members.directory()));
        var port = "127.0.0.1:" + FreePorts.one();
        settings.put("node.listen_addr", port);
        var first = members.start(settings);
        TestCluster.awaitLeader(first);
        first.close();

        settings.put("cluster.peers", "2=127.0.0.1:1,3=127.0.0.1:2");
        var again = members.start(settings);

        TestCluster.awaitLeader(again);
        assertThat(again.state().membership().members()).containsExactly(MemberId.of(1));
    }

    @Test
    void transfersLeadershipOnShutdown() throws Exception {
        var servers = members.three(Map.of("raft.election_timeout_ms", "5000"));
        var leader =
                servers.stream()
                        .filter(server -> server.state().role() instanceof Role.Leader)
                        .findFirst()
                        .orElseThrow();
        var term = leader.state().term();
        leader.close();

        var others = servers.stream().filter(server -> server != leader).toList();
        TestCluster.await(() -> others.stream().anyMatch(ServerIT::leads));
        assertThat(others).allMatch(server -> server.state().term() <= term + 1);
    }

    private static boolean leads(Server server) {
        return server.state().role() instanceof Role.Leader;
    }

    @Test
    void writesSegmentsAndBackupsAsConfigured() throws Exception {
        var segmentBytes = 2 << 20;
        var directory = members.directory();
        var backups = members.directory();

        var _ =
                members.alone(
                        Map.of(
                                "node.data_dir",
                                directory.toString(),
                                "internal.log_segment_bytes",
                                Integer.toString(segmentBytes),
                                "backup.url",
                                backups.toString(),
                                "backup.interval_secs",
                                "1"));

        try (var files = Files.list(directory.resolve("log"))) {
            assertThat(files.filter(file -> file.toFile().length() == segmentBytes)).hasSize(1);
        }
        TestCluster.await(() -> backups.toFile().list().length > 0);
    }

    /// Clients must get etcd's error before the port closes their connection.
    @Test
    void endsWatchesOnShutdown() throws Exception {
        var server = members.alone();
        var call =
                WatchGrpc.newBlockingV2Stub(members.channel(server))
                        .withDeadlineAfter(60, TimeUnit.SECONDS)
                        .watch();
        var create = WatchCreateRequest.newBuilder().setKey(copyFromUtf8("a"));
        call.write(WatchRequest.newBuilder().setCreateRequest(create).build());
        assertThat(call.read().getCreated()).isTrue();

        server.close();

        assertThatThrownBy(call::read).hasMessage("UNAVAILABLE: etcdserver: server stopped");
    }

    /// The port rejects it before any service sees it.
    @Test
    void rejectsAHugeRequestWithEtcdsError() throws Exception {
        var kv = KVGrpc.newBlockingStub(members.channel(members.alone()));
        var put = PutRequest.newBuilder().setKey(copyFromUtf8("k".repeat(10_000_000))).build();

        assertThatThrownBy(() -> kv.put(put))
                .hasMessageStartingWith("INVALID_ARGUMENT: etcdserver: request is too large");
    }

    /// Reflection lists the services of the port's own gRPC server.
    @Test
    void supportsGrpcReflection() throws Exception {
        var call =
                ServerReflectionGrpc.newBlockingV2Stub(members.channel(members.alone()))
                        .withDeadlineAfter(60, TimeUnit.SECONDS)
                        .serverReflectionInfo();

        call.write(ServerReflectionRequest.newBuilder().setListServices("").build());
        var services = call.read();
        call.write(
                ServerReflectionRequest.newBuilder()
                        .setFileContainingSymbol("balsa.v1.KVService")
                        .build());
        var file = call.read();
        call.halfClose();

        assertThat(services.getListServicesResponse().getServiceList())
                .extracting(each -> each.getName())
                .contains(
                        "balsa.v1.KVService",
                        "balsa.v1.AdminService",
                        "etcdserverpb.KV",
                        "grpc.health.v1.Health");
        assertThat(file.getFileDescriptorResponse().getFileDescriptorProtoCount()).isPositive();
    }

    private void rejects(String directory, Map<String, String> more, String why) throws Exception {
        var settings = new HashMap<>(TestCluster.settings(members.directory()));
        settings.put("node.data_dir", directory);
        settings.putAll(more);

        assertThatThrownBy(() -> members.start(settings))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(why)
                .message()
                .doesNotContain("\n");
    }

    private static void connect(Address address) throws IOException {
        new Socket(address.host(), address.port()).close();
    }
}
