package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.UnknownFieldSet;

import io.balsa.server.VirtualMembers;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthUserDeleteRequest;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.v1.IdempotencyKey;
import io.grpc.Channel;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/// Invalid requests are rejected before they reach the log, including those that only the store's
/// state makes invalid.
class RejectedRequestsTest {
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(copyFromUtf8("a")).build();
    private static final RequestOp PUT_OPERATION =
            RequestOp.newBuilder().setRequestPut(PUT).build();

    /// A member writes entries of its own soon after starting.
    private static final Duration SETTLING_TIME = Duration.ofSeconds(5);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void failWithEtcdsErrorsAndLeaveNoLogEntry() {
        var server = members.alone();
        var channel = members.channel(server);
        var kv = KVGrpc.newBlockingStub(channel);
        var longestTtl = LeaseGrantRequest.newBuilder().setTTL(Long.MAX_VALUE).build();
        var leases = LeaseGrpc.newBlockingStub(channel);
        var taken = LeaseGrantRequest.newBuilder().setID(7).setTTL(3_600).build();
        assertThat(leases.leaseGrant(taken).getID()).isEqualTo(7);
        var future = CompactionRequest.newBuilder().setRevision(1_000).build();

        members.advance(SETTLING_TIME);
        var before = server.state().lastEntry();
        assertRejected("too large lease TTL", () -> leases.leaseGrant(longestTtl));
        assertRejected("lease already exists", () -> leases.leaseGrant(taken));
        assertRejected("mvcc: required revision is a future revision", () -> kv.compact(future));
        sendBadTransactions(kv);
        sendBadOperations(kv);
        sendWhatTheStateForbids(channel);
        assertThat(server.state().lastEntry()).isEqualTo(before);
    }

    @Test
    void enterTheLogIfAnEarlierAttemptMayBeInFlight() {
        var server = members.alone();
        var channel = members.channel(server);
        var unknownLease = PUT.toBuilder().setLease(8).build();
        assertThat(numbered(channel, 0, true).put(PUT).hasHeader()).isTrue();

        members.advance(SETTLING_TIME);
        var before = server.state().lastEntry();
        assertRejected(
                "requested lease not found", () -> numbered(channel, 1, true).put(unknownLease));
        assertThat(server.state().lastEntry()).isEqualTo(before);
        assertRejected(
                "requested lease not found", () -> numbered(channel, 1, false).put(unknownLease));

        var grant = LeaseGrantRequest.newBuilder().setID(8).setTTL(3_600).build();
        assertThat(LeaseGrpc.newBlockingStub(channel).leaseGrant(grant).getID()).isEqualTo(8);
        assertRejected(
                "requested lease not found", () -> numbered(channel, 1, true).put(unknownLease));
    }

    /// A proxy retries a call with unchanged headers.
    @Test
    void areNotConfusedWithACopyOfAWriteThatWasApplied() {
        var channel = members.channel(members.alone());
        var leases = LeaseGrpc.newBlockingStub(channel);
        var lease = leases.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(3_600).build()).getID();
        var put = PUT.toBuilder().setLease(lease).build();
        var first = numbered(channel, 0, true).put(put).getHeader().getRevision();
        var revoked = leases.leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());

        assertThat(numbered(channel, 0, true).put(put).getHeader().getRevision())
                .isEqualTo(first)
                .isLessThan(revoked.getHeader().getRevision());
    }

    private static KVBlockingStub numbered(Channel channel, long serial, boolean isFirstAttempt) {
        var once =
                IdempotencyKey.newBuilder()
                        .setClientId(copyFromUtf8("session"))
                        .setSerial(serial)
                        .setOpens(serial == 0)
                        .setFirstAttempt(isFirstAttempt);
        var headers = new Metadata();
        headers.put(
                Metadata.Key.of("balsa-once-bin", Metadata.BINARY_BYTE_MARSHALLER),
                once.build().toByteArray());
        return KVGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /// The lease is granted on the leader, and the follower may not have applied it yet.
    @Test
    void areNotConfusedWithWhatAFollowerDoesNotKnowYet() {
        var servers = members.three();
        var leader = members.leader(servers);
        var follower = servers.get((servers.indexOf(leader) + 1) % servers.size());
        var leases = LeaseGrpc.newBlockingStub(members.channel(leader));
        var kv = KVGrpc.newBlockingStub(members.channel(follower));

        for (var i = 0; i < 50; i++) {
            var lease = leases.leaseGrant(LeaseGrantRequest.newBuilder().setTTL(3_600).build());
            assertThat(kv.put(PUT.toBuilder().setLease(lease.getID()).build()).hasHeader())
                    .isTrue();
        }
    }

    private static void sendWhatTheStateForbids(Channel channel) {
        var kv = KVGrpc.newBlockingStub(channel);
        var unknownLease = PUT.toBuilder().setLease(8).build();
        var unknownKey = PUT.toBuilder().setIgnoreValue(true).build();
        var future = RangeRequest.newBuilder().setKey(copyFromUtf8("b")).setRevision(1_000);
        var revoke = LeaseRevokeRequest.newBuilder().setID(8).build();
        var unknownUser = AuthUserDeleteRequest.newBuilder().setName("nobody").build();

        assertRejected("requested lease not found", () -> kv.put(unknownLease));
        assertRejected("key not found", () -> kv.put(unknownKey));
        assertRejected(
                "requested lease not found",
                () -> kv.txn(after(RequestOp.newBuilder().setRequestPut(unknownLease))));
        assertRejected(
                "mvcc: required revision is a future revision",
                () -> kv.txn(after(RequestOp.newBuilder().setRequestRange(future))));
        assertRejected(
                "requested lease not found",
                () -> LeaseGrpc.newBlockingStub(channel).leaseRevoke(revoke));
        assertRejected(
                "user name not found",
                () -> AuthGrpc.newBlockingStub(channel).userDelete(unknownUser));
    }

    /// A transaction with a good put, and then this.
    private static TxnRequest after(RequestOp.Builder operation) {
        var good = RequestOp.newBuilder().setRequestPut(PUT.toBuilder().setKey(copyFromUtf8("c")));
        return TxnRequest.newBuilder().addSuccess(good).addSuccess(operation).build();
    }

    private static void sendBadOperations(KVBlockingStub kv) {
        var hugeKey = PUT.toBuilder().setKey(copyFromUtf8("k".repeat(10_000_000))).build();
        var twoValues = PUT.toBuilder().setValue(PUT.getKey()).setIgnoreValue(true).build();
        var future = RangeRequest.newBuilder().setKey(PUT.getKey()).setRevision(1_000).build();
        var unknownOrder =
                RangeRequest.newBuilder().setKey(PUT.getKey()).setSortOrderValue(9).build();

        assertRejected("key is not provided", () -> kv.put(PutRequest.getDefaultInstance()));
        assertRejected(
                "key is not provided",
                () -> kv.deleteRange(DeleteRangeRequest.getDefaultInstance()));
        assertRejected("request is too large", () -> kv.put(hugeKey));
        assertRejected("value is provided", () -> kv.put(twoValues));
        assertRejected("mvcc: required revision is a future revision", () -> kv.range(future));
        assertRejected("invalid sort option", () -> kv.range(unknownOrder));
    }

    private static void sendBadTransactions(KVBlockingStub kv) {
        assertRejected("duplicate key given in txn request", () -> kv.txn(puts(2)));
        assertRejected("too many operations in txn request", () -> kv.txn(puts(10_000)));
        // Too deep for the store, for the service, and for protobuf.
        for (var depth : List.of(9, 40, 1_000)) {
            assertRejected("transactions are nested too deeply", () -> kv.txn(nested(depth)));
        }
    }

    private static TxnRequest puts(int count) {
        return TxnRequest.newBuilder()
                .addAllSuccess(Collections.nCopies(count, PUT_OPERATION))
                .build();
    }

    /// The inner ones are bytes already, so that the client needs no deep stack to send it.
    private static TxnRequest nested(int depth) {
        var txn = puts(1);
        for (var level = 1; level < depth; level++) {
            var inner = UnknownFieldSet.Field.newBuilder().addLengthDelimited(txn.toByteString());
            var fields =
                    UnknownFieldSet.newBuilder()
                            .addField(RequestOp.REQUEST_TXN_FIELD_NUMBER, inner.build());
            var operation = RequestOp.newBuilder().setUnknownFields(fields.build());
            txn = TxnRequest.newBuilder().addSuccess(operation).build();
        }
        return txn;
    }

    private static void assertRejected(String text, ThrowingCallable request) {
        assertThatThrownBy(request).hasMessageContaining("etcdserver: " + text);
    }
}
