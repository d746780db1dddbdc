package io.balsa.server.kernel.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.MemberRemoveRequest;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.balsa.wire.v1.ChangeMembershipRequest;
import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealth.Member.State;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.RemoveRequest;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/// Walks every way to remove a member, for every cluster that has a leader: all of them get the
/// same decision without waiting, and the verdict agrees with it.
@Tag("extended")
class EveryRemovalTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    enum Way {
        ETCD,
        /// As the console does.
        GATEWAY,
        /// As the Java client and `balsa member remove` do.
        REMOVE,
        CHANGE_MEMBERSHIP,
        OPENRAFT_ROUTE,
        FAILOVER_ROUTE
    }

    enum Fault {
        NONE(State.UP),
        DOWN(State.UNREACHABLE),
        /// It has received nothing from the leader in this term, but its reports arrive.
        DEAF(State.UNREACHABLE),
        WIPED(State.ISOLATED),
        STALLED_DISK(State.DISK_STALLED),
        /// It acknowledges entries, but could serve no request.
        SLOW_APPLY(State.LAGGING);

        final State state;

        Fault(State state) {
            this.state = state;
        }
    }

    /// Member 1 leads, the last `faulty` voters have the fault, and `unstarted` further members
    /// were added as voters but have never started.
    record Removal(int voters, Fault fault, int faulty, int unstarted, int target) {
        boolean isUp(long id) {
            return id <= voters - faulty;
        }

        List<Long> remaining() {
            return LongStream.rangeClosed(1, voters).filter(id -> id != target).boxed().toList();
        }

        boolean leavesAMajority() {
            return 2 * remaining().stream().filter(this::isUp).count() > remaining().size();
        }

        boolean leavesEnoughStarted() {
            return !isUp(target) || remaining().size() > unstarted;
        }
    }

    static List<Removal> removals() {
        var all = new ArrayList<Removal>();
        for (var voters = 1; voters <= 5; voters++) {
            for (var unstarted = 0; unstarted <= (voters <= 3 ? 2 : 0); unstarted++) {
                addTargets(all, voters, Fault.NONE, 0, unstarted);
                for (var fault : Fault.values()) {
                    var isCovered = fault == Fault.NONE || (unstarted > 0 && fault != Fault.DOWN);
                    for (var faulty = 1; !isCovered && 2 * faulty < voters; faulty++) {
                        addTargets(all, voters, fault, faulty, unstarted);
                    }
                }
            }
        }
        return all;
    }

    /// The leader, a follower that is up, one with the fault, and a member that has never started.
    private static void addTargets(
            List<Removal> all, int voters, Fault fault, int faulty, int unstarted) {
        LongStream.of(1, voters - faulty, voters, voters + unstarted)
                .distinct()
                .forEach(id -> all.add(new Removal(voters, fault, faulty, unstarted, (int) id)));
    }

    /// Only the first ways can name a member that is no voter.
    static List<Arguments> cases() {
        var all = new ArrayList<Arguments>();
        for (var removal : removals()) {
            for (var way : Way.values()) {
                if (removal.target <= removal.voters || way.compareTo(Way.REMOVE) <= 0) {
                    all.add(Arguments.of(way, removal));
                }
            }
        }
        return all;
    }

    @ParameterizedTest
    @MethodSource("cases")
    void isDecidedAtOnceAndAsTheVerdictSays(Way way, Removal removal) {
        if (way == Way.GATEWAY || way == Way.OPENRAFT_ROUTE || way == Way.FAILOVER_ROUTE) {
            var _ = members.http();
        }
        var servers = start(removal, Map.of());
        var verdict = servers.getFirst().running().kernel().health().verdict();
        var start = members.now();

        var error = remove(way, servers.getFirst(), removal);

        var context = "%s, %s: %s".formatted(way, removal, error);
        var isSafe = removal.leavesAMajority() && removal.leavesEnoughStarted();
        assertThat(error.isEmpty()).as(context).isEqualTo(isSafe);
        assertThat(members.now().minus(start)).as(context).isLessThan(Duration.ofSeconds(1));
        if (way == Way.ETCD && !isSafe) {
            assertThat(error)
                    .as(context)
                    .endsWith(
                            removal.leavesEnoughStarted()
                                    ? "unhealthy cluster"
                                    : "not enough started members");
        }
        assertAgrees(verdict, removal);
    }

    private static void assertAgrees(ClusterHealth verdict, Removal removal) {
        for (var member : verdict.getMembersList().subList(0, removal.voters)) {
            assertThat(member.getState())
                    .as("member %d, %s", member.getId(), removal)
                    .isEqualTo(removal.isUp(member.getId()) ? State.UP : removal.fault.state);
        }
        var spare = removal.voters - removal.faulty - (removal.voters / 2 + 1);
        assertThat(verdict.getFailuresTolerated()).as("%s", removal).isEqualTo(spare);
        if (verdict.getFailuresTolerated() > 0) {
            assertThat(removal.leavesAMajority()).as("%s", removal).isTrue();
        }
    }

    /// `--force` and `--strict-reconfig-check=false` let a removal wait, but never skip the check.
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aRemovalThatMayWaitSucceedsOnlyOnceThereIsAMajority(boolean isEtcd, boolean returns) {
        var removal = new Removal(3, Fault.DOWN, 1, 0, 2);
        var servers = start(removal, Map.of("internal.strict_reconfig_check", "false"));
        var leader = servers.getFirst();
        var request = RemoveRequest.newBuilder().addMembers(2).setWait(true).build();
        if (returns) {
            servers.getLast().start();
        }

        var error =
                isEtcd
                        ? remove(Way.ETCD, leader, removal)
                        : errorOf(() -> admin(leader).remove(request));

        assertThat(error.isEmpty()).as(error).isEqualTo(returns);
        assertThat(leader.state().membership().voters()).hasSize(returns ? 2 : 3);
    }

    static List<Removal> removalsOfFaultyVoters() {
        return removals().stream()
                .filter(removal -> removal.faulty > 0 && removal.target == removal.voters)
                .filter(removal -> removal.unstarted == 0)
                .toList();
    }

    @ParameterizedTest
    @MethodSource("removalsOfFaultyVoters")
    void autopilotRemovesOnlyWhatTheVerdictCallsUnreachable(Removal removal) {
        var settings =
                Map.of(
                        "autopilot.enabled", "true",
                        "autopilot.remove_dead_after_secs", "20",
                        "autopilot.voters_min", "1");
        var leader = start(removal, settings).getFirst();

        members.advance(Duration.ofSeconds(25));

        var removed = removal.fault.state == State.UNREACHABLE ? removal.faulty : 0;
        assertThat(leader.state().membership().voters())
                .as("%s", removal)
                .hasSize(removal.voters - removed);
    }

    private List<SimulatedServer> start(Removal removal, Map<String, String> more) {
        var servers =
                members.startAll(
                        LongStream.rangeClosed(1, removal.voters)
                                .mapToObj(id -> VirtualMembers.settings(id, removal.voters, more))
                                .toList());
        var leader = servers.getFirst();
        for (var id = removal.voters + 1; id <= removal.voters + removal.unstarted; id++) {
            var member = address(id).setPeerAddress(SimulatedCluster.peerAddress(id));
            var request = AddLearnerRequest.newBuilder().setMember(member).setAutoPromote(true);
            var _ = admin(leader).addLearner(request.build());
        }
        var client = new StoreClient(members, leader);
        client.put("key", "before");
        members.advance(Duration.ofSeconds(1));
        for (var server : servers.subList(removal.voters - removal.faulty, removal.voters)) {
            inject(removal.fault, server, leader);
        }
        if (removal.fault == Fault.DEAF) {
            transfer(leader, servers.get(1));
            transfer(servers.get(1), leader);
        }
        client.put("key", "after");
        members.advance(Duration.ofSeconds(removal.fault == Fault.SLOW_APPLY ? 12 : 4));
        assertThat(members.leader(servers)).isEqualTo(leader);
        return servers;
    }

    private void inject(Fault fault, SimulatedServer server, SimulatedServer leader) {
        switch (fault) {
            case NONE -> {}
            case DOWN -> server.crash();
            case DEAF -> members.cluster().peers().cut(leader.id(), server.id());
            case WIPED -> {
                server.loseDisk();
                server.start();
            }
            case STALLED_DISK -> server.host().machine().hangDisk();
            case SLOW_APPLY ->
                    server.running()
                            .process()
                            .control()
                            .stall("apply", Duration.ofMinutes(1).toNanos());
        }
    }

    private void transfer(SimulatedServer from, SimulatedServer to) {
        members.await(from.running().kernel().node().membership().transferLeadership(to.id()));
        members.await(() -> to.id().equals(to.state().leader()));
        members.advance(Duration.ofMillis(200));
    }

    /// The error; empty if the member was removed.
    private String remove(Way way, SimulatedServer server, Removal removal) {
        var id = removal.target;
        var voters = removal.remaining();
        return switch (way) {
            case ETCD ->
                    errorOf(() ->
                            ClusterGrpc.newBlockingStub(members.channel(server))
                                    .memberRemove(
                                            MemberRemoveRequest.newBuilder().setID(id).build()));
            case GATEWAY -> post(server, "/v3/cluster/member/remove", "{'ID':%d}".formatted(id));
            case REMOVE ->
                    errorOf(() ->
                            admin(server)
                                    .remove(RemoveRequest.newBuilder().addMembers(id).build()));
            case CHANGE_MEMBERSHIP -> {
                var request = ChangeMembershipRequest.newBuilder();
                voters.forEach(voter -> request.addVoters(address(voter)));
                yield errorOf(() -> admin(server).changeMembership(request.build()));
            }
            case OPENRAFT_ROUTE -> post(server, "/change-membership", voters.toString());
            case FAILOVER_ROUTE ->
                    post(server, "/admin/change-membership", "{'voters':%s}".formatted(voters));
        };
    }

    private static String errorOf(Runnable call) {
        try {
            call.run();
            return "";
        } catch (StatusRuntimeException rejected) {
            return String.valueOf(rejected.getMessage());
        }
    }

    private String post(SimulatedServer server, String path, String body) {
        var response = members.http().post(server, path, body);
        return response.startsWith("200 ") && !response.contains("\"Err\"") ? "" : response;
    }

    private static MemberAddress.Builder address(long id) {
        return MemberAddress.newBuilder().setId(id);
    }

    private AdminServiceBlockingStub admin(SimulatedServer server) {
        return AdminServiceGrpc.newBlockingStub(members.channel(server));
    }
}
