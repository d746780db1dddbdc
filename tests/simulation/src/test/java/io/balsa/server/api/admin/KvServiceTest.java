package io.balsa.server.api.admin;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.v1.Consistency;
import io.balsa.wire.v1.Delete;
import io.balsa.wire.v1.ErrorDetail;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.ExecuteResponse;
import io.balsa.wire.v1.Get;
import io.balsa.wire.v1.IdempotencyKey;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.Put;
import io.balsa.wire.v1.Reason;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.Map;
import java.util.Objects;

class KvServiceTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void putsGetsAndDeletes() {
        var server = members.alone();

        var first = execute(server, put("a", "1"));
        var second = execute(server, put("a", "2"));
        var got = execute(server, get("a", Consistency.CONSISTENCY_UNSPECIFIED));
        var deleted = execute(server, delete("a"));
        var again = execute(server, delete("a"));

        assertThat(first.getPut().hasPrevious()).isFalse();
        assertThat(first.getMemberId()).isEqualTo(1);
        assertThat(first.getTerm()).isEqualTo(server.state().term());
        assertThat(second.getPut().getPrevious().getValue().toStringUtf8()).isEqualTo("1");
        assertThat(got.getGet().getKv().getValue().toStringUtf8()).isEqualTo("2");
        assertThat(got.getGet().getKv().getVersion()).isEqualTo(2);
        assertThat(got.getGet().getKv().getModRevision()).isEqualTo(second.getRevision());
        assertThat(deleted.getDelete().getDeleted()).isEqualTo(1);
        assertThat(again.getDelete().getDeleted()).isZero();
        assertThat(execute(server, get("a", Consistency.CONSISTENCY_LOCAL)).getGet().hasKv())
                .isFalse();
    }

    @Test
    void appliesARetriedWriteExactlyOnce() {
        var servers = members.three();

        var once =
                IdempotencyKey.newBuilder()
                        .setClientId(copyFromUtf8("me"))
                        .setSerial(7)
                        .setOpens(true);
        var request = put("a", "1").toBuilder().setIdempotencyKey(once).build();

        var first = execute(servers.get(0), request);
        var other = execute(servers.get(1), request.toBuilder().setIdempotencyKey(once).build());

        assertThat(other.getRevision()).isEqualTo(first.getRevision());
        assertThat(other.getPut().hasPrevious()).isFalse();
        var unknown =
                put("a", "2").toBuilder()
                        .setIdempotencyKey(
                                once.clone().setClientId(copyFromUtf8("new")).setOpens(false))
                        .build();
        var failure = failure(servers.get(2), unknown);
        assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.FAILED_PRECONDITION);
        assertThat(detail(failure).getReason()).isEqualTo(Reason.SESSION_LOST.name());
    }

    @Test
    void readsOnAFollowerWhatWasWrittenThroughAnother() {
        var servers = members.three();
        for (var writer : servers) {
            var key = "by " + writer.id();
            execute(writer, put(key, "1"));
            for (var reader : servers) {
                var got = execute(reader, get(key, Consistency.CONSISTENCY_FOLLOWER));
                assertThat(got.getGet().getKv().getValue().toStringUtf8()).isEqualTo("1");
                assertThat(got.getMemberId()).isEqualTo(reader.id().value());
            }
        }
    }

    @Test
    void rejectsInvalidRequests() {
        var server = members.alone(Map.of("limits.request_bytes_max", "1000"));
        var once = IdempotencyKey.newBuilder().setClientId(copyFromUtf8("me")).setOpens(true);

        rejects(server, ExecuteRequest.getDefaultInstance(), "no command");
        rejects(server, put("", "1"), "key is not provided");
        rejects(
                server,
                put("k".repeat(1000), "1"),
                "request is too large: it has 1007 bytes, limits.request_bytes_max is 1000");
        rejects(
                server,
                get("a", Consistency.CONSISTENCY_LOCAL).toBuilder().setIdempotencyKey(once).build(),
                "a read cannot have an idempotency key");
    }

    /// The first write went to a leader without a quorum, so its result is unknown.
    @Test
    void saysWhetherAWriteMayHaveBeenApplied() {
        var servers = members.three();
        var leader = members.leader(servers);
        execute(leader, put("warm", "up"));
        members.followers(servers).forEach(SimulatedServer::crash);

        var unknown = failure(leader, put("a", "1"));
        members.await(() -> leader.state().leader() == null);
        var rejected = failure(leader, put("a", "2"));

        assertThat(detail(unknown).getMayHaveHappened()).isTrue();
        assertThat(detail(rejected).getMayHaveHappened()).isFalse();
        assertThat(detail(rejected).getReason()).isEqualTo(Reason.NO_LEADER.name());
    }

    private void rejects(SimulatedServer server, ExecuteRequest request, String why) {
        var failure = failure(server, request);
        assertThat(failure.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(failure.getStatus().getDescription()).startsWith(why);
        assertThat(detail(failure).getMayHaveHappened()).isFalse();
    }

    private StatusRuntimeException failure(SimulatedServer server, ExecuteRequest request) {
        return catchThrowableOfType(StatusRuntimeException.class, () -> execute(server, request));
    }

    private static ErrorDetail detail(StatusRuntimeException failure) {
        var trailers = Objects.requireNonNull(failure.getTrailers());
        return Objects.requireNonNull(trailers.get(Reason.TRAILER));
    }

    private ExecuteResponse execute(SimulatedServer server, ExecuteRequest request) {
        return KVServiceGrpc.newBlockingStub(members.channel(server)).execute(request);
    }

    private static ExecuteRequest put(String key, String value) {
        return ExecuteRequest.newBuilder()
                .setPut(
                        Put.newBuilder()
                                .setKey(copyFromUtf8(key))
                                .setValue(copyFromUtf8(value))
                                .setPrevious(true))
                .build();
    }

    private static ExecuteRequest get(String key, Consistency consistency) {
        return ExecuteRequest.newBuilder()
                .setGet(Get.newBuilder().setKey(copyFromUtf8(key)).setConsistency(consistency))
                .build();
    }

    private static ExecuteRequest delete(String key) {
        return ExecuteRequest.newBuilder()
                .setDelete(Delete.newBuilder().setKey(copyFromUtf8(key)))
                .build();
    }
}
