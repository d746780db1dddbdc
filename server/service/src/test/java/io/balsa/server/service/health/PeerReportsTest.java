package io.balsa.server.service.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.service.health.PeerReports.Known;
import io.balsa.wire.v1.ClusterHealth.Member;
import io.balsa.wire.v1.HealthReport;

import org.junit.jupiter.api.Test;

class PeerReportsTest {
    @Test
    void theStateOfANewerMemberCanBePutIntoAVerdict() {
        var known = Known.ofSelf(HealthReport.newBuilder().setStateValue(99).build());

        assertThat(Member.newBuilder().setState(known.report().getState()).getState())
                .isEqualTo(Member.State.STATE_UNSPECIFIED);
    }
}
