package io.balsa.server.api.binding;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.kv.store.model.ValueUnavailableException;
import io.balsa.server.kernel.lock.Locks.LockFailure;
import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.pipeline.EndpointRules;
import io.balsa.server.kernel.pipeline.Endpoints;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.admission.WorkClass;
import io.balsa.server.port.grpc.CallErrorInterceptor;
import io.balsa.server.port.grpc.GrpcCalls;
import io.grpc.Attributes;
import io.grpc.BindableService;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;

import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/// A gRPC service whose methods are served by the [Pipeline]. Add all methods before the first
/// call.
public final class GrpcService implements BindableService {
    private static final RateLimitedLog UNEXPECTED =
            RateLimitedLog.everyMinute(LoggerFactory.getLogger(GrpcService.class));

    private final Pipeline pipeline;
    private final ServiceDescriptor generated;
    private final Function<Throwable, StatusException> errors;
    private final List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>();

    /// For a service that reports each failure with its own message.
    public GrpcService(Pipeline pipeline, ServiceDescriptor generated) {
        this(
                pipeline,
                generated,
                failure -> failure.reason().status().withDescription(failure.getMessage()));
    }

    /// @param status describes a failure for the clients of this service
    public GrpcService(
            Pipeline pipeline,
            ServiceDescriptor generated,
            Function<RequestFailure, Status> status) {
        this.pipeline = pipeline;
        this.generated = generated;
        this.errors = failure -> exception(failure, status);
    }

    /// The error with which a call ends. Its cause is the [RequestFailure], if there is one.
    public static StatusException exception(
            Throwable failure, Function<RequestFailure, Status> status) {
        return switch (FailureCauses.of(failure)) {
            case RequestFailure known -> status.apply(known).withCause(known).asException();
            case ValueUnavailableException damage -> exception(RequestFailure.of(damage), status);
            case StatusException known -> known;
            // In etcd, all errors of locks and elections have this code.
            case LockFailure known ->
                    Status.UNKNOWN.withDescription(known.getMessage()).asException();
            case Throwable unexpected -> {
                UNEXPECTED.unexpected("could not handle a request", unexpected);
                yield CallErrorInterceptor.BUG.asException();
            }
        };
    }

    /// Checks a third-party service, whose calls bypass the [Pipeline].
    ///
    /// @throws IllegalStateException unless all of its methods are declared public
    public static BindableService requirePublic(Endpoints endpoints, BindableService service) {
        for (var method : service.bindService().getMethods()) {
            var endpoint = endpoints.named(method.getMethodDescriptor().getFullMethodName());
            if (endpoint.access() != EndpointRules.Access.PUBLIC) {
                throw new IllegalStateException(endpoint.name() + " would bypass the pipeline");
            }
        }
        return service;
    }

    /// Translates a message into a request, or throws if it is invalid.
    @FunctionalInterface
    public interface Handler<Q, A> {
        Request<A> request(Q message) throws Exception;
    }

    /// A [Handler] with an extra argument: the call's headers, or its response stream.
    @FunctionalInterface
    public interface HandlerWith<Q, X, A> {
        Request<? extends A> request(Q message, X other) throws Exception;
    }

    /// Adds a method with one request and one response.
    public <Q, A> GrpcService unary(MethodDescriptor<Q, A> method, Handler<Q, A> handler) {
        return unaryWithHeaders(method, (message, _) -> handler.request(message));
    }

    /// Adds a unary method whose handler reads the headers.
    public <Q, A> GrpcService unaryWithHeaders(
            MethodDescriptor<Q, A> method, HandlerWith<Q, Metadata, A> handler) {
        return unary(method, handler, ServerStream::respond);
    }

    /// Adds a unary method whose response may be too large to hold in memory.
    ///
    /// @param timeoutNanos how long a client may take nothing of such a response
    public <Q, A> GrpcService unaryOfAnySize(
            MethodDescriptor<Q, A> method,
            HandlerWith<Q, Metadata, Response<A>> handler,
            long timeoutNanos) {

        return unary(method, handler, (stream, response) -> stream.respond(response, timeoutNanos));
    }

    private <Q, A, R> GrpcService unary(
            MethodDescriptor<Q, A> method,
            HandlerWith<Q, Metadata, R> handler,
            BiConsumer<ServerStream<A>, R> responder) {
        return add(
                method,
                (open, grpc, headers) ->
                        ServerCalls.asyncUnaryCall((message, observer) -> {
                            var call = open.get();
                            var stream = new ServerStream<A>(call, grpc, observer, errors);
                            var _ =
                                    pipeline.serve(
                                                    call,
                                                    message,
                                                    () ->
                                                            handler.request(
                                                                    message.decode(), headers))
                                            .whenComplete((response, failure) -> {
                                                if (failure == null) {
                                                    responder.accept(stream, response);
                                                } else {
                                                    stream.failLater(failure);
                                                }
                                            });
                        }));
    }

    /// Adds a method with one request and any number of responses. The request's action completes
    /// when the stream has begun.
    public <Q, A> GrpcService serverStreaming(
            MethodDescriptor<Q, A> method, HandlerWith<Q, ServerStream<A>, Object> handler) {
        return add(
                method,
                (open, grpc, _) ->
                        ServerCalls.asyncServerStreamingCall((message, observer) -> {
                            var call = open.get();
                            var stream = new ServerStream<A>(call, grpc, observer, errors);
                            // The port can also close a stream, and its producer must then stop.
                            ((ServerCallStreamObserver<A>) observer)
                                    .setOnCloseHandler(call::cancel);
                            var _ =
                                    pipeline.serve(
                                                    call,
                                                    message,
                                                    () -> handler.request(message.decode(), stream))
                                            .whenComplete((_, failure) -> {
                                                if (failure != null) {
                                                    stream.failLater(failure);
                                                }
                                            });
                        }));
    }

    /// Adds a method with a response for each request, in order. The first failure ends the stream.
    ///
    /// @param waitingMax how many requests of a stream may be in progress before no more are read
    public <Q, A> GrpcService eachRequest(
            MethodDescriptor<Q, A> method, int waitingMax, Handler<Q, A> handler) {
        return add(
                method,
                (open, _, _) ->
                        ServerCalls.asyncBidiStreamingCall(observer -> {
                            var call = open.get();
                            Function<EncodedRequest<Q>, CompletableFuture<A>> serve =
                                    message ->
                                            pipeline.serve(
                                                    call,
                                                    message,
                                                    () -> handler.request(message.decode()));
                            return new RequestStream<>(
                                    call,
                                    (ServerCallStreamObserver<A>) observer,
                                    serve,
                                    waitingMax,
                                    errors);
                        }));
    }

    /// Adds a method that manages its own stream. Its listener passes each message to
    /// [Pipeline#serve].
    public <Q, A> GrpcService stream(
            MethodDescriptor<Q, A> method,
            BiFunction<
                            Call,
                            ServerCall<EncodedRequest<Q>, A>,
                            ServerCall.Listener<EncodedRequest<Q>>>
                    listener) {
        return add(method, (open, _, _) -> (grpc, _) -> listener.apply(open.get(), grpc));
    }

    /// Creates the handler of one call.
    @FunctionalInterface
    private interface CallHandlers<Q, A> {
        /// @param open opens the call in the pipeline
        ServerCallHandler<EncodedRequest<Q>, A> create(
                Supplier<Call> open, ServerCall<?, A> grpc, Metadata headers);
    }

    private <Q, A> GrpcService add(MethodDescriptor<Q, A> method, CallHandlers<Q, A> handlers) {
        var endpoint = pipeline.endpoints().named(method.getFullMethodName());
        var isLong =
                method.getType() != MethodDescriptor.MethodType.UNARY
                        || endpoint.work() == WorkClass.WAITING;
        var encoded =
                method.toBuilder(
                                EncodedRequest.Type.of(method, !isLong),
                                method.getResponseMarshaller())
                        .build();
        ServerCallHandler<EncodedRequest<Q>, A> handler =
                (grpc, headers) -> {
                    var listener =
                            handlers.create(
                                            () -> open(endpoint, headers, grpc.getAttributes()),
                                            grpc,
                                            headers)
                                    .startCall(grpc, headers);
                    var token =
                            isLong
                                    ? GrpcCalls.credentials(headers, grpc.getAttributes()).token()
                                    : null;
                    return token == null
                            ? listener
                            : new TokenHolder<>(listener, pipeline.access().hold(token));
                };
        methods.add(ServerMethodDefinition.create(encoded, handler));
        return this;
    }

    private Call open(EndpointRules endpoint, Metadata headers, Attributes attributes) {
        return pipeline.open(
                endpoint,
                new Call.Transport(
                        GrpcCalls.credentials(headers, attributes),
                        GrpcCalls.MEMORY.get(),
                        attributes.get(GrpcCalls.EVENT_LOOP),
                        true));
    }

    @Override
    public ServerServiceDefinition bindService() {
        var descriptor =
                ServiceDescriptor.newBuilder(generated.getName())
                        .setSchemaDescriptor(generated.getSchemaDescriptor());
        methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
        var service = ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(service::addMethod);
        return service.build();
    }

    /// Keeps a token in use while its call is open: a client that waits for an event or a lock for
    /// an hour still needs the token afterwards.
    static final class TokenHolder<Q> extends SimpleForwardingServerCallListener<Q> {
        private final Runnable release;

        TokenHolder(ServerCall.Listener<Q> listener, Runnable release) {
            super(listener);
            this.release = release;
        }

        @Override
        public void onCancel() {
            release.run();
            super.onCancel();
        }

        @Override
        public void onComplete() {
            release.run();
            super.onComplete();
        }
    }
}
