package io.balsa.server;

import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.MemberListRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.MoveRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Checks that members find each other at new addresses, which the simulated network ignores.
class MovedMembersIT {
    @RegisterExtension final TestCluster members = new TestCluster();

    @Test
    void aVoterIsReachedAtItsNewAddressAfterAMove() throws Exception {
        var settings = members.settingsOfThree();
        var servers = members.startAll(settings);
        servers.getLast().close();
        var moved = members.start(moved(settings.getLast()));

        var move = MoveRequest.newBuilder().addMembers(address(3, moved)).build();
        retryOnLeader(servers.subList(0, 2), leader -> leader.move(move));

        TestCluster.await(() -> moved.state().leader() != null);
        TestCluster.await(() ->
                moved.state()
                        .membership()
                        .addresses()
                        .containsValue(moved.peerAddress().toString()));
    }

    @Test
    void membersThatHaveAllMovedFindEachOtherByTheirConfigurations() throws Exception {
        var settings = members.settingsOfThree();
        members.startAll(settings).forEach(Server::close);
        var moved = new ArrayList<Map<String, String>>();
        for (var each : settings) {
            moved.add(moved(each));
        }
        for (var each : moved) {
            each.put("cluster.peers", others(each, moved));
        }

        var servers = members.startAll(moved);
        var correction = MoveRequest.newBuilder();
        for (var id = 1; id <= 3; id++) {
            correction.addMembers(address(id, servers.get(id - 1)));
        }
        retryOnLeader(servers, leader -> leader.move(correction.build()));

        for (var server : servers) {
            TestCluster.await(() ->
                    server.state()
                            .membership()
                            .addresses()
                            .containsValue(servers.getFirst().peerAddress().toString()));
        }
    }

    @Test
    void everyMemberKnowsWhereClientsReachTheOthers() throws Exception {
        var settings = members.settingsOfThree();
        var expected = new ArrayList<String>();
        for (var port : FreePorts.choose(3)) {
            settings.get(expected.size()).put("http.listen_addr", "127.0.0.1:" + port);
            expected.add("http://127.0.0.1:" + port);
        }

        for (var server : members.startAll(settings)) {
            var cluster = ClusterGrpc.newBlockingStub(members.channel(server));
            TestCluster.await(() ->
                    cluster
                            .memberList(MemberListRequest.getDefaultInstance())
                            .getMembersList()
                            .stream()
                            .flatMap(member -> member.getClientURLsList().stream())
                            .toList()
                            .equals(expected));
        }
    }

    /// The same member at another address.
    private static Map<String, String> moved(Map<String, String> settings) throws IOException {
        var moved = new HashMap<>(settings);
        moved.put("node.listen_addr", "127.0.0.1:" + FreePorts.one());
        return moved;
    }

    private static String others(Map<String, String> self, List<Map<String, String>> all) {
        return all.stream()
                .filter(each -> !each.equals(self))
                .map(each -> each.get("node.node_id") + "=" + each.get("node.listen_addr"))
                .collect(joining(","));
    }

    private static MemberAddress address(long id, Server server) {
        var address = server.peerAddress().toString();
        return MemberAddress.newBuilder().setId(id).setPeerAddress(address).build();
    }

    /// Calls the leader, and retries if leadership changes, which happens on a busy machine.
    private void retryOnLeader(List<Server> servers, Consumer<AdminServiceBlockingStub> change) {
        TestCluster.await(() -> {
            try {
                change.accept(admin(TestCluster.leader(servers)));
                return true;
            } catch (StatusRuntimeException failure) {
                if (failure.getStatus().getCode() != Status.Code.UNAVAILABLE) {
                    throw failure;
                }
                return false;
            }
        });
    }

    private AdminServiceBlockingStub admin(Server server) {
        return AdminServiceGrpc.newBlockingStub(members.channel(server))
                .withDeadlineAfter(60, SECONDS);
    }
}
