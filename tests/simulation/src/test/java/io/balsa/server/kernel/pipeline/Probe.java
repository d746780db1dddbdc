package io.balsa.server.kernel.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualHttpClient.Response;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.grpc.protobuf.ProtoUtils;

import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Calls any RPC or route of a member with a plausible request, and reports whether it was
/// authorized.
final class Probe {
    private static final Pattern DENIED =
            Pattern.compile(
                    "user name is empty|permission denied|invalid auth token|admin credentials");
    private static final Pattern NO_QUORUM =
            Pattern.compile(
                    "(?i)no leader|in time|timed out|not part of a cluster"
                            + " yet|ForwardToLeader|TimedOut");

    /// The requests that need more than an empty message. `KEY` is the key, and `BASE64` the same
    /// in Base64.
    private static final Map<String, String> BODIES =
            table(
                    """
                    etcdserverpb.KV/Range  {"key":"BASE64","serializable":true}
                    etcdserverpb.KV/RangeStream  {"key":"BASE64","serializable":true}
                    etcdserverpb.KV/Put  {"key":"BASE64"}
                    etcdserverpb.KV/DeleteRange  {"key":"BASE64"}
                    etcdserverpb.KV/Txn  \
                    {"failure":[{"requestTxn":{"success":[{"requestPut":{"key":"BASE64"}}]}}]}
                    etcdserverpb.Watch/Watch  {"createRequest":{"key":"BASE64"}}
                    etcdserverpb.Cluster/MemberAdd  \
                    {"peerURLs":["http://127.0.0.1:0"],"isLearner":true}
                    etcdserverpb.Auth/UserAdd  {"name":"eve"}
                    etcdserverpb.Auth/UserGet  {"name":"root"}
                    etcdserverpb.Auth/RoleGet  {"role":"root"}
                    v3lockpb.Lock/Lock  {"name":"BASE64","lease":"1"}
                    v3lockpb.Lock/Unlock  {"key":"BASE64"}
                    v3electionpb.Election/Campaign  {"name":"BASE64","lease":"1"}
                    v3electionpb.Election/Proclaim  {"leader":{"key":"BASE64","rev":"1"}}
                    v3electionpb.Election/Resign  {"leader":{"key":"BASE64","rev":"1"}}
                    v3electionpb.Election/Leader  {"name":"BASE64"}
                    v3electionpb.Election/Observe  {"name":"BASE64"}
                    balsa.v1.KVService/Execute  \
                    {"history":{"key":"BASE64","consistency":"CONSISTENCY_LOCAL"}}
                    balsa.v1.AdminService/Transfer  {"to":"99"}
                    grpc.reflection.v1.ServerReflection/ServerReflectionInfo  {"listServices":""}
                    POST /v3/{+path}  {"key":"BASE64","serializable":true}
                    POST /v3beta/{+path}  {"key":"BASE64","serializable":true}
                    POST /kv/write  {"key":"KEY","value":"v"}
                    POST /kv/read  {"key":"KEY"}
                    POST /write  {"Set":{"key":"KEY","value":"v"}}
                    POST /read  "KEY"
                    POST /consistent_read  "KEY"
                    POST /linearizable_read  "KEY"
                    POST /follower_read  "KEY"
                    POST /storage/search  {"prefix":"BASE64"}
                    POST /storage/sizes  {"prefixes":["BASE64"]}
                    """);

    enum Outcome {
        /// The caller was denied.
        DENIED,

        /// The member could not decide, or could not execute the request, without a quorum.
        UNAVAILABLE,

        /// The request was executed, or found to be invalid, which only an authorized caller
        /// learns.
        PASSED
    }

    private final VirtualHttpClient http;
    private final SimulatedServer server;
    private final ManagedChannel channel;
    private final Map<String, MethodDescriptor<?, ?>> methods = new TreeMap<>();

    Probe(VirtualMembers members, SimulatedServer server) {
        this.http = members.http();
        this.server = server;
        this.channel = members.channel(server);
        for (var service : members.cluster().clientNetwork().servicesAt(server.address())) {
            service.getMethods().stream()
                    .map(ServerMethodDefinition::getMethodDescriptor)
                    .forEach(method -> methods.put(method.getFullMethodName(), method));
        }
    }

    private static Map<String, String> table(String rows) {
        return rows.lines()
                .map(row -> row.strip().split("  ", 2))
                .collect(Collectors.toMap(row -> row[0], row -> row[1]));
    }

    /// All that are registered. The response for an unknown path lists the routes.
    List<String> endpoints() {
        var notFound = http.get(server, "/nothing");
        var routes = notFound.substring(notFound.indexOf("routes: ") + 8, notFound.indexOf("\"}"));
        return Stream.concat(methods.keySet().stream(), Arrays.stream(routes.split(", "))).toList();
    }

    /// @param token empty for none
    CompletableFuture<Outcome> call(String endpoint, String token, String key) {
        var body =
                BODIES.getOrDefault(endpoint, "{}")
                        .replace("KEY", key)
                        .replace("BASE64", Base64.getEncoder().encodeToString(key.getBytes(UTF_8)));
        var method = methods.get(endpoint);
        if (method != null) {
            return grpc(method, body, token);
        }
        var route = endpoint.split(" ", 2);
        var path =
                route[1].replace("{key}", key)
                        .replace("{+path}", "kv/range")
                        .replace("{+file}", "")
                        .replace("{check}", "serializable_read");
        return send(route[0], path, body, token).thenApply(Probe::outcome);
    }

    CompletableFuture<Response> send(String method, String path, String body, String token) {
        var headers =
                token.isEmpty() ? new String[0] : new String[] {"authorization", "Bearer " + token};
        return http.sendAsync(server, method, path, body.getBytes(UTF_8), headers);
    }

    private static Outcome outcome(Response response) {
        assertThat(response.statusCode()).as(response.body()).isNotEqualTo(500);
        if (response.statusCode() >= 400 && DENIED.matcher(response.body()).find()) {
            return Outcome.DENIED;
        }
        // One family of routes reports failures with status 200.
        var isError = response.statusCode() >= 500 || response.body().startsWith("{\"Err\"");
        return isError
                        && (response.statusCode() >= 500
                                || NO_QUORUM.matcher(response.body()).find())
                ? Outcome.UNAVAILABLE
                : Outcome.PASSED;
    }

    private CompletableFuture<Outcome> grpc(
            MethodDescriptor<?, ?> method, String json, String token) {
        var schema =
                ((ProtoMethodDescriptorSupplier) requireNonNull(method.getSchemaDescriptor()))
                        .getMethodDescriptor();
        var request = DynamicMessage.newBuilder(schema.getInputType());
        try {
            JsonFormat.parser().merge(json, request);
        } catch (InvalidProtocolBufferException wrong) {
            throw new AssertionError(method.getFullMethodName(), wrong);
        }
        var dynamic =
                method.toBuilder(
                                ProtoUtils.marshaller(
                                        DynamicMessage.getDefaultInstance(schema.getInputType())),
                                ProtoUtils.marshaller(
                                        DynamicMessage.getDefaultInstance(schema.getOutputType())))
                        .build();
        var headers = new Metadata();
        if (!token.isEmpty()) {
            headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        }
        var call = channel.newCall(dynamic, CallOptions.DEFAULT);
        var outcome = new CompletableFuture<Outcome>();
        call.start(new FirstResponse(outcome), headers);
        call.request(2);
        call.sendMessage(request.build());
        call.halfClose();
        // A backup is read to its end, so that the next one can begin.
        return schema.getName().equals("Snapshot")
                ? outcome.whenComplete((_, _) -> call.request(Integer.MAX_VALUE))
                : outcome.whenComplete((_, _) -> call.cancel("seen", null));
    }

    private static final class FirstResponse extends ClientCall.Listener<DynamicMessage> {
        private final CompletableFuture<Outcome> outcome;

        FirstResponse(CompletableFuture<Outcome> outcome) {
            this.outcome = outcome;
        }

        /// A watch is rejected in a response.
        @Override
        public void onMessage(DynamicMessage response) {
            var reason = response.getDescriptorForType().findFieldByName("cancel_reason");
            var isDenied =
                    reason != null && DENIED.matcher((String) response.getField(reason)).find();
            outcome.complete(isDenied ? Outcome.DENIED : Outcome.PASSED);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            switch (status.getCode()) {
                case INTERNAL, UNIMPLEMENTED -> outcome.completeExceptionally(status.asException());
                case UNAVAILABLE, DEADLINE_EXCEEDED -> outcome.complete(Outcome.UNAVAILABLE);
                default ->
                        outcome.complete(
                                DENIED.matcher(String.valueOf(status.getDescription())).find()
                                        ? Outcome.DENIED
                                        : Outcome.PASSED);
            }
        }
    }
}
