package io.balsa.server.api.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;

import io.balsa.server.api.gateway.InProcessCall.Service;
import io.balsa.server.api.gateway.ResponseWriter.JsonEncoding;
import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.port.http.BadRequest;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpRequest.HttpConnection;
import io.balsa.server.port.http.HttpResponse;
import io.balsa.server.port.large.MessageSink;
import io.grpc.Metadata;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/// One method of a gRPC service, for requests in JSON.
///
/// @param emptyRequest a request without any field
record GatewayMethod<Q, A>(
        ServerMethodDefinition<Q, A> definition, Message emptyRequest, ResponseWriter<A> writer) {

    /// Headers with this prefix become gRPC metadata, without the prefix.
    private static final String METADATA = "grpc-metadata-";

    /// The maximum number of messages in a streaming request. They stay queued while the client is
    /// not reading responses.
    private static final int MESSAGES_MAX = 1_000;

    private static final Status TOO_MANY_STREAMS =
            Status.RESOURCE_EXHAUSTED.withDescription(
                    "balsa: too many open streams and lock waiters for the member's memory:"
                            + " use another member");

    private static final String AUTHORIZATION = "authorization";

    /// The names that gRPC allows for ASCII metadata. It logs a stack trace for `connection`.
    private static final Pattern NAME = Pattern.compile("(?!connection$)[0-9a-z_.-]+(?<!-bin)");

    /// @throws IllegalArgumentException if the method does not use protobuf messages
    static <Q, A> GatewayMethod<Q, A> of(ServerMethodDefinition<Q, A> definition) {
        var method = definition.getMethodDescriptor();
        if (method.getSchemaDescriptor() instanceof ProtoMethodDescriptorSupplier schema) {
            var empty =
                    DynamicMessage.getDefaultInstance(schema.getMethodDescriptor().getInputType());
            return new GatewayMethod<>(definition, empty, ResponseWriter.of(method));
        }
        throw new IllegalArgumentException("no JSON mapping for " + method.getFullMethodName());
    }

    /// Reads the messages of a call.
    Gateway.PreparedCall read(HttpRequest http) throws BadRequest {
        if (http.header("upgrade").isPresent()) {
            if (definition.getMethodDescriptor().getType().serverSendsOneMessage()) {
                throw new BadRequest("only streams have a WebSocket: use POST");
            }
            return caller -> startWebSocket(http, caller);
        }
        var requests = requests(http.body());
        return caller -> start(http, requests, caller);
    }

    private CompletableFuture<HttpResponse> start(
            HttpRequest http, List<Q> requests, CallerContext caller) {
        var method = definition.getMethodDescriptor();
        var isStream = !method.getType().serverSendsOneMessage();
        var heldBytes = isStream ? http.body().remaining() : 0;
        if (isStream && !http.connection().memory().stayOpen(heldBytes)) {
            return completedFuture(GatewayErrors.response(TOO_MANY_STREAMS));
        }
        InProcessCall.Client<A> client =
                isStream
                        ? new ResponseStream<>(
                                writer, JsonEncoding.LINES, caller, http.connection())
                        : new SingleResponse<>(writer, caller, http.connection());
        new InProcessCall<>(method, http.connection(), requests, heldBytes, client)
                .start(definition.getServerCallHandler(), metadata(http));
        return client.response().toCompletableFuture();
    }

    private CompletableFuture<HttpResponse> startWebSocket(HttpRequest http, CallerContext caller) {
        var heldBytes = HttpResponse.StreamedBody.ARRIVING_BYTES_MAX;
        if (!http.connection().memory().stayOpen(heldBytes)) {
            return completedFuture(GatewayErrors.response(TOO_MANY_STREAMS));
        }
        var client = new ResponseStream<>(writer, JsonEncoding.LINES, caller, http.connection());
        var call =
                new InProcessCall<>(
                        definition.getMethodDescriptor(),
                        http.connection(),
                        List.of(),
                        heldBytes,
                        client);
        client.switchToWebSocket((message, next) -> {
            try {
                call.add(requests(message), next);
            } catch (BadRequest wrong) {
                client.reject(Status.INVALID_ARGUMENT.withDescription(wrong.getMessage()));
            }
        });
        call.keepOpen();
        call.start(definition.getServerCallHandler(), metadata(http));
        return client.response().toCompletableFuture();
    }

    /// Without a body, a method that takes one message gets an empty one.
    private List<Q> requests(ByteBuffer body) throws BadRequest {
        var takesOne = definition.getMethodDescriptor().getType().clientSendsOneMessage();
        var messages = RequestReader.read(body, emptyRequest, takesOne);
        if (takesOne && messages.isEmpty()) {
            messages = List.of(emptyRequest);
        } else if (messages.size() > MESSAGES_MAX) {
            throw new BadRequest(
                    "%d messages: send at most %d in one request"
                            .formatted(messages.size(), MESSAGES_MAX));
        }
        return messages.stream()
                .map(message ->
                        definition
                                .getMethodDescriptor()
                                .parseRequest(message.toByteString().newInput()))
                .toList();
    }

    private static Metadata metadata(HttpRequest http) {
        var metadata = new Metadata();
        http.headers()
                .forEach((header, value) -> {
                    var isMeant = header.startsWith(METADATA) || header.equals(AUTHORIZATION);
                    var name =
                            header.startsWith(METADATA)
                                    ? header.substring(METADATA.length())
                                    : header;
                    if (isMeant && NAME.matcher(name).matches()) {
                        metadata.put(
                                Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value);
                    }
                });
        return metadata;
    }

    /// The HTTP response to a unary call.
    static final class SingleResponse<A> implements InProcessCall.Client<A> {
        private final CompletableFuture<HttpResponse> response = new CompletableFuture<>();
        private final ResponseWriter<A> writer;
        private final CallerContext caller;

        /// Sends the response instead if it arrives in pieces.
        private final ResponseStream<A> pieces;

        private volatile @Nullable A received;

        SingleResponse(ResponseWriter<A> writer, CallerContext caller, HttpConnection connection) {
            this.pieces = new ResponseStream<>(writer, JsonEncoding.SINGLE, caller, connection);
            this.caller = caller;
            this.writer = writer;
            var _ = pieces.response().thenAccept(response::complete);
        }

        @Override
        public CompletionStage<HttpResponse> response() {
            return response;
        }

        @Override
        public void onStart(Service service) {
            pieces.onStart(service);
        }

        /// The response still waits for the service, which holds the request's memory until then.
        @Override
        public void onLost() {
            pieces.onBodyLost();
        }

        @Override
        public MessageSink sink() {
            return pieces;
        }

        @Override
        public void onMessage(A message) {
            received = message;
        }

        /// Keeps JSON encoding off the apply thread.
        @Override
        public void onEnd(Status status) {
            var message = received;
            if (pieces.hasPieces()) {
                pieces.onEnd(status);
            } else if (!status.isOk() || message == null) {
                response.complete(GatewayErrors.response(status));
            } else {
                var _ =
                        writer.json(message, caller)
                                .whenComplete((json, failure) -> {
                                    if (failure == null) {
                                        response.complete(HttpResponse.json(200, json));
                                    } else if (FailureCauses.of(failure)
                                            instanceof RequestFailure) {
                                        response.complete(GatewayErrors.afterSuccess());
                                    } else {
                                        response.completeExceptionally(failure);
                                    }
                                });
            }
        }
    }
}
