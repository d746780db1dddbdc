package io.balsa.server.api.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.stream.Collectors.toMap;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.etcd.EtcdMaintenance;
import io.balsa.server.net.grpc.CallErrorInterceptor;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpMethod;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.request.CallerContext;
import io.balsa.server.service.request.RequestFailure;
import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Serves gRPC services over HTTP, at etcd's paths.
public final class Gateway {
    private static final String PATH = "path";

    /// Clients split the versions at the dots and expect numbers.
    private static final HttpResponse VERSION =
            Json.response(
                    200,
                    body ->
                            body.put("etcdserver", EtcdMaintenance.VERSION)
                                    .put("etcdcluster", EtcdMaintenance.MINOR_VERSION)
                                    .put("storage", EtcdMaintenance.MINOR_VERSION));

    /// The full name of the method for each path below the version.
    private final Map<String, String> names = GatewayPaths.methods();

    private final Map<String, GatewayMethod<?, ?>> methods;

    /// @param services only methods for which etcd has a path are served
    public Gateway(List<BindableService> services) {
        this.methods =
                services.stream()
                        .map(service ->
                                ServerInterceptors.intercept(service, new CallErrorInterceptor()))
                        .flatMap(service -> service.getMethods().stream())
                        .collect(toMap(Gateway::name, GatewayMethod::of));
    }

    private static String name(ServerMethodDefinition<?, ?> method) {
        return method.getMethodDescriptor().getFullMethodName();
    }

    /// Adds the routes. `/v3beta` is the prefix of etcd 3.3.
    public void addTo(HttpApi api) {
        var route =
                new HttpApi.Route() {
                    @Override
                    public Request<HttpResponse> request(HttpRequest http) throws BadRequest {
                        return Request.of(read(http)::start);
                    }

                    @Override
                    public long decodedBytes(HttpRequest http) {
                        return HttpApi.Route.super.decodedBytes(http)
                                + RequestReader.fieldBytes(http.body());
                    }
                };
        api.withErrors(Gateway::dropped)
                .on(HttpMethod.POST, "/v3/{+" + PATH + "}", route)
                .on(HttpMethod.POST, "/v3beta/{+" + PATH + "}", route)
                .onHandler(HttpMethod.GET, "/version", _ -> completedStage(VERSION));
    }

    private static HttpResponse dropped(int status, RequestFailure failure) {
        return GatewayErrors.response(GatewayErrors.dropped(failure));
    }

    /// A call whose messages have been read.
    @FunctionalInterface
    public interface PreparedCall {
        /// Calls the method, through the pipeline like a gRPC call. Must run on the event loop.
        ///
        /// @param caller is charged for large responses
        CompletableFuture<HttpResponse> start(CallerContext caller);
    }

    /// Reads the JSON of a request, on any thread.
    public PreparedCall read(HttpRequest request) {
        var path = request.variable(PATH);
        var name = names.get(path);
        if (name == null) {
            return rejection(Status.NOT_FOUND, "the etcd API has no path /v3/" + path);
        }
        var method = methods.get(name);
        if (method == null) {
            return rejection(Status.UNIMPLEMENTED, "balsa: %s is not supported".formatted(name));
        }
        try {
            return method.read(request);
        } catch (BadRequest wrong) {
            return rejection(Status.INVALID_ARGUMENT, String.valueOf(wrong.getMessage()));
        }
    }

    private static PreparedCall rejection(Status code, String why) {
        return _ -> completedFuture(GatewayErrors.response(code.withDescription(why)));
    }
}
