package io.balsa.server.api.gateway;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.stream.Collectors.toMap;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.binding.Json;
import io.balsa.server.api.etcd.EtcdMaintenance;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.port.grpc.CallErrorInterceptor;
import io.balsa.server.port.http.BadRequest;
import io.balsa.server.port.http.HttpMethod;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;
import io.grpc.BindableService;
import io.grpc.MethodDescriptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Serves gRPC services over HTTP: those of etcd at etcd's paths, and Balsa's own at their full
/// names, such as `/v3/balsa.v1.AdminService/Transfer`.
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

    /// The paths of etcd that do not follow from the name of their method.
    private static final Map<String, String> IRREGULAR_PATHS =
            Map.of(
                    "Compact",
                    "kv/compaction",
                    "Watch",
                    "watch",
                    "MoveLeader",
                    "maintenance/transfer-leadership",
                    "UserChangePassword",
                    "auth/user/changepw",
                    "UserGrantRole",
                    "auth/user/grant",
                    "UserRevokeRole",
                    "auth/user/revoke",
                    "RoleGrantPermission",
                    "auth/role/grant",
                    "RoleRevokePermission",
                    "auth/role/revoke");

    /// By their paths below the version.
    private final Map<String, GatewayMethod<?, ?>> methods;

    public Gateway(List<BindableService> services) {
        this.methods =
                services.stream()
                        .map(service ->
                                ServerInterceptors.intercept(service, new CallErrorInterceptor()))
                        .flatMap(service -> service.getMethods().stream())
                        .collect(toMap(Gateway::path, GatewayMethod::of));
    }

    /// Whether a method is Balsa's, and not etcd's.
    static boolean isOwn(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName().startsWith("balsa.");
    }

    /// etcd serves `Lease/LeaseGrant` at `lease/grant`, and `Auth/UserAdd` at `auth/user/add`.
    private static String path(ServerMethodDefinition<?, ?> definition) {
        var method = definition.getMethodDescriptor();
        var fullName = method.getFullMethodName();
        if (isOwn(method)) {
            return fullName;
        }
        var regular =
                fullName.substring(fullName.indexOf('.') + 1)
                        .replaceFirst("/(Lease|Auth)(?=[A-Z])", "/")
                        .replaceFirst("/(Member|User|Role)", "/$1/");
        return IRREGULAR_PATHS.getOrDefault(
                method.getBareMethodName(), regular.toLowerCase(Locale.ROOT));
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
        // Earlier versions of etcd had the leases below kv.
        var method =
                methods.get(path.startsWith("kv/lease/") ? path.substring("kv/".length()) : path);
        if (method == null) {
            return rejection(Status.NOT_FOUND, "the etcd API has no path /v3/" + path);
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
