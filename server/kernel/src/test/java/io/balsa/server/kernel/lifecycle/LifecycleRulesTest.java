package io.balsa.server.kernel.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.peer.Identity;
import io.balsa.server.kernel.lifecycle.Decision.Ask;
import io.balsa.server.kernel.lifecycle.Decision.Refuse;
import io.balsa.server.kernel.lifecycle.Decision.Start;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.membership.Automation;
import io.balsa.wire.v1.JoinRequest.Action;
import io.balsa.wire.v1.JoinResponse;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

class LifecycleRulesTest {
    private static final Survey NO_RESPONSES =
            new Survey(
                    Action.DESCRIBE,
                    List.of(),
                    false,
                    List.of(),
                    new TreeMap<>(),
                    "",
                    List.of(),
                    0);

    /// The Debian package starts a member on loopback, whose data an operator may forget to delete.
    @ParameterizedTest
    @CsvSource({
        "10.0.0.1:1,  10.0.0.3:3,  true",
        "10.0.0.1:1,  127.0.0.1:3, false",
        "127.0.0.1:1, 10.0.0.3:3,  true",
        "127.0.0.1:1, 127.0.0.1:3, true"
    })
    void anEmptyMemberWaitsForThoseItHasHeardOfUnlessTheirAddressIsForAnotherMachine(
            String own, String listed, boolean isAsked) {
        var way = new Intent.Discovery(List.of(Address.parse("b:2")), 3, 0, "", true, false);
        var intent = intent(own, way);
        var member = JoinResponse.Member.newBuilder().setId(1).setPeerAddress(listed);
        var earlier = List.of(JoinResponse.newBuilder().addMembers(member).build());

        var ask =
                (Ask)
                        LifecycleRules.decide(
                                intent,
                                new LocalState.Empty(),
                                Survey.NONE.with(List.of(), earlier, 0));

        assertThat(ask.addresses().contains(Address.parse(listed))).isEqualTo(isAsked);
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:1, 10.0.0.1:1,  false, true",
        "127.0.0.1:1, 10.0.0.1:1,  true,  false",
        "127.0.0.1:1, 127.0.0.2:1, false, false",
        "10.0.0.9:1,  10.0.0.1:1,  false, false"
    })
    void aClusterOfOneDoesNotLeaveLoopbackWithTheSettingsOfAnotherCluster(
            String stored, String own, boolean isRestored, boolean isLeftOver) {
        var self = new Identity(7, MemberId.of(1));
        var other = Address.parse("10.0.0.2:1");
        var one = Map.of(self.member(), Address.parse(own));
        var two = Map.of(self.member(), Address.parse(own), MemberId.of(2), other);
        var meansThisCluster =
                Map.of(
                        new Intent.Initial(self.member(), new TreeMap<>(one), true), true,
                        new Intent.Discovery(List.of(other), 1, 0, "", true, false), true,
                        new Intent.Unusable("nothing is set"), true,
                        new Intent.Initial(self.member(), new TreeMap<>(two), true), false,
                        new Intent.Discovery(List.of(other), 0, 0, "", true, false), false,
                        new Intent.Discovery(List.of(other), 3, 0, "", true, false), false,
                        new Intent.Joining(List.of(other), false), false,
                        new Intent.Added(List.of(other), List.of()), false);
        var membership = Membership.ofVoters(new TreeMap<>(Map.of(self.member(), stored)));
        var description =
                JoinResponse.newBuilder().addAllPredecessors(isRestored ? List.of(6L) : List.of());
        var disk =
                new LocalState.Stopped(
                        self, membership, description.build(), false, null, "", false, false);

        meansThisCluster.forEach((way, isMeant) ->
                assertThat(LifecycleRules.decide(intent(own, way), disk, NO_RESPONSES))
                        .as("%s", way)
                        .isInstanceOf(isLeftOver && !isMeant ? Refuse.class : Start.class));
    }

    /// The source is not read: only the name of a timeline shows where its cluster came from.
    @ParameterizedTest
    @CsvSource({"saved.db, true", "other.db, false"})
    void restoresNoSourceAgainWhoseClusterHasALaterBackup(String earlierSource, boolean waits) {
        var random = new SplittableRandom(1);
        var own = Address.parse("127.0.0.1:1");
        var way = new Intent.Discovery(List.of(own), 1, 0, "", true, true);
        var next = Intent.restoredCluster(0, "saved.db", random);
        var intent = new Intent("a", own, null, 0, next, way, false, true, Automation.NONE, 1);
        var timeline = "%016x-0".formatted(Intent.restoredCluster(0, earlierSource, random));
        var disk = new LocalState.Empty(new LocalState.Backups(List.of(timeline), ""));

        assertThat(LifecycleRules.decide(intent, disk, NO_RESPONSES))
                .isInstanceOf(waits ? Decision.Wait.class : Decision.Restore.class);
    }

    private static Intent intent(String own, Intent.Way way) {
        return new Intent(
                "a", Address.parse(own), null, 0, 0, way, false, true, Automation.NONE, 1);
    }
}
