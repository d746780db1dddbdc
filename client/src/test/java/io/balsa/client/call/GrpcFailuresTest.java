package io.balsa.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.wire.v1.ErrorDetail;
import io.balsa.wire.v1.Reason;
import io.grpc.Metadata;
import io.grpc.Status;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.net.ConnectException;
import java.nio.channels.ClosedChannelException;

import javax.net.ssl.SSLHandshakeException;

class GrpcFailuresTest {
    private static final Endpoint MEMBER = Endpoint.parse("127.0.0.1:2379");

    /// gRPC reports `UNKNOWN` for a connection that closes just as a call starts.
    @Test
    void aClosedConnectionMeansUnreachable() {
        var closed =
                Status.UNKNOWN
                        .withDescription("channel closed")
                        .withCause(new ClosedChannelException())
                        .asRuntimeException();

        var failure = GrpcFailures.of(closed, MEMBER, true);

        assertThat(failure.reason()).isEqualTo(FailureReason.UNREACHABLE);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
        assertThat(GrpcFailures.of(closed, MEMBER, false).mayHaveBeenApplied()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void retriesWhatTheMemberCallsTransient(Reason reason) {
        var trailers = new Metadata();
        trailers.put(Reason.TRAILER, ErrorDetail.newBuilder().setReason(reason.name()).build());

        var failure = GrpcFailures.of(reason.status().asRuntimeException(trailers), MEMBER, true);

        assertThat(failure.reason().isTransient()).isEqualTo(reason.isTransient());
        assertThat(failure.mayHaveBeenApplied()).isFalse();
    }

    @Test
    void aWriteThatExceedsEtcdsQuotaMayHaveBeenApplied() {
        var full =
                Status.RESOURCE_EXHAUSTED.withDescription(
                        "etcdserver: mvcc: database space exceeded");

        var failure = GrpcFailures.of(full.asRuntimeException(), MEMBER, true);

        assertThat(failure.reason()).isEqualTo(FailureReason.STORE_FULL);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
    }

    @Test
    void aWriteThatIsReportedAsAnExpiredLoginMayStillHaveBeenApplied() {
        var trailers = new Metadata();
        trailers.put(
                Metadata.Key.of("balsa-error-bin", Metadata.BINARY_BYTE_MARSHALLER),
                ErrorDetail.newBuilder().setMayHaveHappened(true).build().toByteArray());
        var expired = GrpcFailures.asExpiredLogin(trailers);

        var failure =
                GrpcFailures.of(Status.UNAUTHENTICATED.asRuntimeException(expired), MEMBER, true);

        assertThat(failure.reason()).isEqualTo(FailureReason.LOGIN_EXPIRED);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
    }

    @Test
    void aHandshakeThatFailedChangedNothing() {
        var alert = new SSLHandshakeException("Received fatal alert: certificate_required");
        var refused = Status.UNAVAILABLE.withCause(alert).asRuntimeException();

        var failure = GrpcFailures.of(refused, MEMBER, true);

        assertThat(failure.reason()).isEqualTo(FailureReason.UNREACHABLE);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
        assertThat(failure).hasMessageContaining("it requires a client certificate");
    }

    @Test
    void aPortWithoutPlaintextHttp2MayRequireTls() {
        var words = "First received frame was not SETTINGS. Hex dump for first 5 bytes: 485454502f";
        var odd =
                Status.UNAVAILABLE
                        .withDescription("http2 exception")
                        .withCause(new IllegalStateException(words));

        assertThat(GrpcFailures.of(odd.asRuntimeException(), MEMBER, true))
                .hasMessage(MEMBER + ": no HTTP/2 response in plaintext: does it require TLS?");
    }

    @Test
    void aTlsPortWithoutHttp2MayBeWaitingForItsCluster() {
        var words = "Failed ALPN negotiation: Unable to find compatible protocol\nChannel Pipeline";
        var refused = Status.UNAVAILABLE.withDescription(words);

        var failure = GrpcFailures.of(refused.asRuntimeException(), MEMBER, true);

        assertThat(failure).hasMessage(MEMBER + ": no gRPC yet: see its /health");
        assertThat(failure.mayHaveBeenApplied()).isFalse();
    }

    @Test
    void aFailureToConnectChangedNothing() {
        var refused = Status.UNAVAILABLE.withCause(new ConnectException("refused"));

        var failure = GrpcFailures.of(refused.asRuntimeException(), MEMBER, true);

        assertThat(failure.reason()).isEqualTo(FailureReason.UNREACHABLE);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
    }

    /// gRPC enforces this itself, with a message that names no setting.
    @Test
    void anOversizedResponseNamesTheLimit() {
        var refused =
                Status.RESOURCE_EXHAUSTED
                        .withDescription("gRPC message exceeds maximum size 10: 11")
                        .asRuntimeException();

        assertThat(GrpcFailures.of(refused, MEMBER, false))
                .hasMessageContaining("Limits.responseBytesMax: request fewer keys")
                .extracting(CallFailure::reason)
                .isEqualTo(FailureReason.TOO_LARGE);
    }

    @Test
    void aRequestThatIsTooLargeChangedNothing() {
        var refused =
                Status.INVALID_ARGUMENT
                        .withDescription("etcdserver: request is too large")
                        .asRuntimeException();

        var failure = GrpcFailures.of(refused, MEMBER, true);

        assertThat(failure.reason()).isEqualTo(FailureReason.TOO_LARGE);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
    }

    /// The port rejects it early, without error details.
    @Test
    void aMemberAtCapacityIsOverloaded() {
        var refused =
                Status.RESOURCE_EXHAUSTED
                        .withDescription("requests in flight have exhausted the memory budget")
                        .asRuntimeException();

        var failure = GrpcFailures.of(refused, MEMBER, true);

        assertThat(failure.reason()).isEqualTo(FailureReason.OVERLOADED);
        assertThat(failure).hasMessageEndingWith("the memory budget");
    }

    @Test
    void anUnknownStatusIsAnInternalError() {
        var failure = GrpcFailures.of(Status.UNKNOWN.asRuntimeException(), MEMBER, true);

        assertThat(failure.reason()).isEqualTo(FailureReason.INTERNAL);
        assertThat(failure.mayHaveBeenApplied()).isTrue();
    }
}
