package io.balsa.server.service.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.service.autopilot.Autopilot.AutopilotSettings;
import io.balsa.server.service.lifecycle.Rules.Decision.Ask;
import io.balsa.server.service.membership.Address;
import io.balsa.wire.v1.JoinResponse;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

class RulesTest {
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
        var autopilot = new AutopilotSettings(false, 0, 0, 0);
        var intent =
                new Intent("a", Address.parse(own), null, 0, 0, way, false, true, autopilot, 1);
        var member = JoinResponse.Member.newBuilder().setId(1).setPeerAddress(listed);
        var earlier = List.of(JoinResponse.newBuilder().addMembers(member).build());

        var ask =
                (Ask)
                        Rules.decide(
                                intent,
                                new Holdings.Empty(),
                                Survey.NONE.with(List.of(), earlier, 0));

        assertThat(ask.addresses().contains(Address.parse(listed))).isEqualTo(isAsked);
    }
}
