package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.KvStore;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.MemberAddress;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.concurrent.CompletableFuture;

class RollingUpgradeTest {
    private static final int NEXT = SimulatedServer.NEXT_VERSION;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void directoriesAdmitTheOldReleaseUntilTheNewVersionIsUsed() {
        members.cluster().setVersionOfNewMachines(NEXT);
        var upgraded = members.three();
        var leader = members.leader(upgraded);
        var absent = members.followers(upgraded).getFirst();
        absent.crash();

        var tooEarly = reachNext(leader);
        members.await(tooEarly::isDone);

        assertThat(tooEarly.exceptionNow())
                .hasMessageContaining("this command: " + absent.id() + ".");
        assertThat(upgraded).allMatch(member -> member.directoryVersion() == KvStore.FIRST_VERSION);

        absent.start();
        members.await(() -> absent.isUp() && absent.state().leader() != null);
        var reached = reachNext(absent);
        members.await(reached::isDone);

        members.await(
                () -> upgraded.stream().allMatch(member -> member.directoryVersion() == NEXT));
    }

    @Test
    void aMemberThatMissedASilentLearnerDoesNotRaiseTheVersion() {
        members.cluster().setVersionOfNewMachines(NEXT);
        var upgraded = members.three();
        var admin = AdminServiceGrpc.newBlockingStub(members.channel(members.leader(upgraded)));
        var lagging = members.followers(upgraded).getFirst();
        var old =
                MemberAddress.newBuilder().setId(4).setPeerAddress(SimulatedCluster.peerAddress(4));
        members.separate(lagging);
        members.await(() -> lagging.state().leader() == null);
        var _ = admin.addLearner(AddLearnerRequest.newBuilder().setMember(old).build());

        var reached = reachNext(lagging);
        members.heal();
        members.await(reached::isDone);

        assertThat(members.cluster().ledger().store().version()).isEqualTo(KvStore.FIRST_VERSION);
        assertThat(reached.exceptionNow()).hasMessageContaining("too old for this command: 4");
    }

    private static CompletableFuture<?> reachNext(SimulatedServer member) {
        return member.running().kernel().requests().version().reach(NEXT);
    }
}
