package io.balsa.server.port;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.CompletableFuture.failedFuture;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.auth.Principal;
import io.balsa.server.api.gateway.Gateway;
import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.main.process.ProcessRuntime;
import io.balsa.server.port.grpc.GrpcCalls;
import io.balsa.server.port.http.HttpMethod;
import io.balsa.server.port.http.HttpRoutes;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.v1.Reason;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

class GatewayFailuresIT {
    @RegisterExtension final PortFixture fixture = new PortFixture();

    /// Otherwise the client would wait forever.
    @Test
    void failsAStreamWhoseResponseCannotBeEncoded() throws Exception {
        assertThat(watch(new byte[] {-1}))
                .contains("\"http_code\":500")
                .contains("see the log of this member");
    }

    @Test
    void aMessageThatWaitsToBecomeJsonCountsAsTheClientsMemory() throws Exception {
        assertThat(watch(new byte[2 << 20])).contains(" 503 ").contains("unread responses");
    }

    @Test
    void aStreamHasTheMemoryOfItsRequestFromItsStart() throws Exception {
        var fits = new CopyOnWriteArrayList<Boolean>();

        watch(() -> {
            fits.add(GrpcCalls.MEMORY.get().stayOpen(2 << 20));
            return new byte[] {-1};
        });

        assertThat(fits).containsExactly(false);
    }

    /// A client would repeat a write that seems to have been turned away.
    @Test
    void aCallWhoseResponseIsDroppedBeforeItIsJsonHasTimedOut() throws Exception {
        var previous = KeyValue.newBuilder().setValue(ByteString.copyFrom(new byte[100_000]));
        var service =
                new KVGrpc.KVImplBase() {
                    @Override
                    public void put(PutRequest request, StreamObserver<PutResponse> client) {
                        client.onNext(PutResponse.newBuilder().setPrevKv(previous).build());
                        client.onCompleted();
                    }
                };

        assertThat(post("kv/put", service))
                .contains(" 504 ", "request timed out", "\"may_have_happened\":true");
    }

    private String watch(byte[] message) throws Exception {
        return watch(() -> message);
    }

    private String watch(Supplier<byte[]> message) throws Exception {
        return post("watch", watchWithResponse(message));
    }

    private String post(String path, BindableService service) throws Exception {
        var routes = new HttpRoutes();
        var gateway = new Gateway(List.of(service));
        routes.on(
                HttpMethod.POST,
                "/v3/{+path}",
                request -> gateway.read(request).start(new Anonymous(new ProcessRuntime())));
        return fixture.exchange(
                fixture.withMemory(1 << 20).port(routes),
                "POST /v3/%s HTTP/1.0\r\nContent-Length: 2\r\n\r\n{}".formatted(path));
    }

    /// A service that sends these bytes as its first message, and never ends the call.
    private static BindableService watchWithResponse(Supplier<byte[]> reply) {
        var generated = WatchGrpc.getWatchMethod();
        var method = generated.toBuilder(generated.getRequestMarshaller(), new Bytes()).build();
        return () ->
                ServerServiceDefinition.builder(WatchGrpc.SERVICE_NAME)
                        .addMethod(
                                method,
                                ServerCalls.asyncBidiStreamingCall(client -> {
                                    client.onNext(reply.get());
                                    return new Ignored();
                                }))
                        .build();
    }

    private record Anonymous(ServiceRuntime runtime) implements CallerContext {
        @Override
        public Principal principal() {
            return Principal.ANONYMOUS;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public @Nullable Executor eventLoop() {
            return null;
        }

        @Override
        public <T> CompletableFuture<T> compute(Callable<T> task) {
            return failedFuture(RequestFailure.dropped(Reason.OVERLOADED, "the workers are busy"));
        }

        @Override
        public <T> CompletableFuture<T> encode(Callable<T> task) {
            return compute(task);
        }

        @Override
        public <T> CompletableFuture<T> dryRun(long keys, Callable<T> task) {
            return compute(task);
        }
    }

    private static final class Bytes implements Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
            throw new UnsupportedOperationException("responses cannot be parsed here");
        }
    }

    private static final class Ignored implements StreamObserver<WatchRequest> {
        @Override
        public void onNext(WatchRequest request) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
