package io.balsa.simulator.workload.users;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.access.AccessHistory;
import io.balsa.simulator.property.access.AccessRules;
import io.balsa.simulator.property.access.OnlyUnusedTokensExpire;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.Metadata;

/// A client that logs in once, in a run with short-lived tokens. It uses its token for several TTLs
/// at one member and then at others, and once more after it should have expired.
final class SingleLogin {
    private static final long PAUSE_NANOS = MILLISECONDS.toNanos(400);
    private static final int USES = 8;
    private static final int USES_ELSEWHERE = 2;

    private final WorkloadContext context;

    private final SimulatedApiClient client;
    private final OnlyUnusedTokensExpire property;
    private boolean isDone;

    SingleLogin(WorkloadContext context, AccessHistory history) {
        this.context = context;

        this.client = context.cluster().newClient("single login");
        this.property =
                context.checking(
                        new OnlyUnusedTokensExpire(context.cluster(), context.faults(), history));
        context.settings()
                .overrides()
                .put("auth.token_ttl_secs", "" + OnlyUnusedTokensExpire.TTL_SECONDS);
    }

    void start() {
        var address = context.anyAddress();
        var request =
                AuthenticateRequest.newBuilder()
                        .setName(AccessRules.ROOT)
                        .setPassword(WorkloadContext.ROOT_PASSWORD);
        new UnaryCall(client, address, new Metadata(), UnaryCall.TIMEOUT_NANOS)
                .send(
                        AuthGrpc.getAuthenticateMethod(),
                        request.build(),
                        (response, _) -> {
                            if (response != null) {
                                use(response.getToken(), address, USES);
                            } else if (context.faults().hasEnded()) {
                                isDone = true;
                            } else {
                                client.startAfter(PAUSE_NANOS, this::start);
                            }
                        });
    }

    private void use(String token, String home, int left) {
        var onEnd = property.onRequest();
        var address = left > USES_ELSEWHERE ? home : context.anyAddress();
        var read = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("single login"));
        new UnaryCall(client, address, SimulatedApiClient.headers(token), UnaryCall.TIMEOUT_NANOS)
                .send(
                        KVGrpc.getRangeMethod(),
                        read.build(),
                        (_, status) -> {
                            onEnd.accept(status);
                            isDone = left == 0;
                            if (!isDone) {
                                client.startAfter(
                                        left > 1
                                                ? PAUSE_NANOS
                                                : OnlyUnusedTokensExpire.EXPIRED_NANOS
                                                        + PAUSE_NANOS,
                                        () -> use(token, home, left - 1));
                            }
                        });
    }

    boolean isDone() {
        return isDone;
    }
}
