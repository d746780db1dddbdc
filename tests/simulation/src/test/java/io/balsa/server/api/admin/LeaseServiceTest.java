package io.balsa.server.api.admin;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseLeasesRequest;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.LeaseStatus;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.ExecuteResponse;
import io.balsa.wire.v1.Get;
import io.balsa.wire.v1.GrantLeaseRequest;
import io.balsa.wire.v1.GrantLeaseResponse;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.Lease;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.balsa.wire.v1.LeaseServiceGrpc.LeaseServiceBlockingStub;
import io.balsa.wire.v1.LeaseStatusRequest;
import io.balsa.wire.v1.Put;
import io.balsa.wire.v1.Reason;
import io.grpc.Status;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.Objects;

class LeaseServiceTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void grantsAndShowsLeasesInMilliseconds() {
        var server = members.alone();
        members.advance(Duration.ofSeconds(1)); // Past the grace period of the election.
        var granted = grant(server, 123_456, 0);
        var _ = grant(server, 99_999, -7);
        put(server, Put.newBuilder().setLease(-7));

        members.advance(Duration.ofSeconds(10));
        var lease = status(server, -7);
        assertThat(granted.getId()).isPositive();
        assertThat(granted.getTtlMs()).isEqualTo(123_456);
        assertThat(lease.getTtlMs()).isEqualTo(99_999);
        assertThat(lease.getRemainingMs()).isBetween(89_990L, 89_999L);
        assertThat(lease.getKeysList()).containsExactly(copyFromUtf8("k"));
        assertThat(
                        etcd(server)
                                .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                                .getLeasesList())
                .extracting(LeaseStatus::getID)
                .containsExactly(-7L, granted.getId());
    }

    @Test
    void deletesTheKeysOfALeaseThatIsRevokedOrNotRenewed() {
        var server = members.alone();
        var _ = grant(server, 100_000, 7);
        put(server, Put.newBuilder().setLease(7));
        var _ = etcd(server).leaseRevoke(LeaseRevokeRequest.newBuilder().setID(7).build());
        assertThat(leaseOfKey(server)).isEqualTo(-1);

        var granted = grant(server, 1, 8);
        put(server, Put.newBuilder().setLease(8));
        assertThat(granted.getTtlMs()).isGreaterThan(1);
        members.advance(Duration.ofMillis(granted.getTtlMs() - 10));
        assertThat(leaseOfKey(server)).isEqualTo(8);
        members.advance(Duration.ofSeconds(1));
        assertThat(leaseOfKey(server)).isEqualTo(-1);
        assertThat(status(server, 8)).isEqualTo(Lease.getDefaultInstance());
    }

    @Test
    void keepsChangesAndRemovesTheLeaseOfAKey() {
        var server = members.alone();
        var _ = grant(server, 100_000, 7);
        put(server, Put.newBuilder().setLease(7));
        assertThat(leaseOfKey(server)).isEqualTo(7);
        put(server, Put.newBuilder().setKeepLease(true));
        assertThat(leaseOfKey(server)).isEqualTo(7);
        put(server, Put.newBuilder());
        assertThat(leaseOfKey(server)).isZero();
    }

    @Test
    void rejectsInvalidRequests() {
        var server = members.alone();
        var _ = grant(server, 100_000, 7);

        rejects(() -> grant(server, 0, 0), Status.Code.INVALID_ARGUMENT, Reason.INVALID);
        rejects(() -> grant(server, -1, 0), Status.Code.OUT_OF_RANGE, Reason.OUT_OF_RANGE);
        rejects(() -> grant(server, 100_000, 7), Status.Code.FAILED_PRECONDITION, Reason.CONFLICT);
        rejects(
                () -> etcd(server).leaseRevoke(LeaseRevokeRequest.newBuilder().setID(8).build()),
                Status.Code.NOT_FOUND,
                Reason.NOT_FOUND);
        rejects(
                () -> put(server, Put.newBuilder().setLease(8)),
                Status.Code.NOT_FOUND,
                Reason.NOT_FOUND);
        rejects(
                () -> put(server, Put.newBuilder().setLease(7).setKeepLease(true)),
                Status.Code.INVALID_ARGUMENT,
                Reason.INVALID);
    }

    private static void rejects(ThrowingCallable request, Status.Code code, Reason reason) {
        var failure = catchThrowableOfType(Exception.class, request);
        assertThat(Status.fromThrowable(failure).getCode()).isEqualTo(code);
        var trailers = Objects.requireNonNull(Status.trailersFromThrowable(failure));
        var detail = Objects.requireNonNull(trailers.get(Reason.TRAILER));
        assertThat(detail.getReason()).isEqualTo(reason.name());
        assertThat(detail.getMayHaveHappened()).isFalse();
    }

    private GrantLeaseResponse grant(SimulatedServer server, long ttlMillis, long id) {
        return leases(server)
                .grant(GrantLeaseRequest.newBuilder().setTtlMs(ttlMillis).setId(id).build());
    }

    private Lease status(SimulatedServer server, long id) {
        return leases(server)
                .status(LeaseStatusRequest.newBuilder().setId(id).setKeys(true).build())
                .getLease();
    }

    private LeaseServiceBlockingStub leases(SimulatedServer server) {
        return LeaseServiceGrpc.newBlockingStub(members.channel(server));
    }

    private LeaseGrpc.LeaseBlockingStub etcd(SimulatedServer server) {
        return LeaseGrpc.newBlockingStub(members.channel(server));
    }

    private void put(SimulatedServer server, Put.Builder put) {
        put.setKey(copyFromUtf8("k"));
        var _ = execute(server, ExecuteRequest.newBuilder().setPut(put));
    }

    /// The lease of the key, 0 if it has none; -1 if the key does not exist.
    private long leaseOfKey(SimulatedServer server) {
        var get = Get.newBuilder().setKey(copyFromUtf8("k"));
        var got = execute(server, ExecuteRequest.newBuilder().setGet(get)).getGet();
        return got.hasKv() ? got.getKv().getLease() : -1;
    }

    private ExecuteResponse execute(SimulatedServer server, ExecuteRequest.Builder request) {
        return KVServiceGrpc.newBlockingStub(members.channel(server)).execute(request.build());
    }
}
