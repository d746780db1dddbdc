package io.balsa.server.kernel.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.health.PeerReports.Known;
import io.balsa.server.kernel.runtime.TestRuntime;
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

    /// After a pause, the first reports of two members would agree on a time that is long past.
    @Test
    void oneReportThatMayBeLateOutvotesNoClock() {
        try (var runtime = new TestRuntime(() -> 0)) {
            var reports = new PeerReports(runtime, () -> fail("it needs no state"));
            var late =
                    HealthReport.newBuilder()
                            .setSequence(1)
                            .setSentUnixMs(runtime.wallClock().millis() - 5_000);

            reports.add(MemberId.of(2), late.build());
            assertThat(reports.clockMillis()).isEmpty();

            reports.add(MemberId.of(2), late.setSequence(2).build());
            assertThat(reports.clockMillis()).hasSize(1);
        }
    }
}
