package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.List;

/// Administration over gRPC's real channels. `ClientAdminTest` checks the rest in virtual time.
class AdminIT {
    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    @Test
    void failsImmediatelyWhenAMemberIsDown() throws Exception {
        var server = cluster.alone();
        var endpoint = LiveCluster.endpointOf(server);
        var admin = cluster.client(List.of(server)).admin().withTimeout(Duration.ofHours(1));
        server.close();

        var failure = catchThrowableOfType(CallFailure.class, () -> admin.status(endpoint));

        assertThat(failure.reason()).isEqualTo(FailureReason.UNREACHABLE);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
        assertThat(failure).hasMessageStartingWith(endpoint + ": ");
    }

    /// gRPC's own reconnect backoff would grow to minutes.
    @Test
    void reconnectsOnEveryStatusRequestToALostMember() throws Exception {
        try (var port = new ClosingPort()) {
            var options = ClientOptions.of(port.endpoint());
            var lost = Endpoint.parse(port.endpoint());
            var admin = cluster.client(options).admin();
            var watches = cluster.client(options).asyncAdmin();

            port.awaitConnections(() ->
                    assertThatThrownBy(() -> admin.status(lost)).isInstanceOf(CallFailure.class));
            port.awaitConnections(() ->
                    assertThatThrownBy(() -> watches.watch(lost, _ -> {}).end().get())
                            .hasCauseInstanceOf(CallFailure.class));
        }
    }
}
