package io.balsa.scenarios.overload;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.LiveHeap;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.MemberHttpClient.Response;
import io.balsa.scenarios.MemberProcess;
import io.balsa.scenarios.Polling;
import io.balsa.server.kernel.pipeline.EndpointRules;
import io.balsa.server.kernel.pipeline.Endpoints;
import io.balsa.server.main.FeatureList;
import io.balsa.wire.etcd.AuthEnableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthRoleAddRequest;
import io.balsa.wire.etcd.AuthRoleGrantPermissionRequest;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.ElectionGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LockGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.Permission;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.DebugServiceGrpc;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.ServiceDescriptor;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.stub.MetadataUtils;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Walks the table of [Endpoints], and the peer port, on three members with the smallest supported
/// heap, an almost full store, a backup, a watcher, and a follower that leaves and rejoins.
///
/// Each endpoint gets [ExtremeRequests], and then more plausible ones than fit, whose responses
/// nobody reads, anonymously and from a user. No member may die, and meanwhile the live heap must
/// be what the metrics say, so that memory which is charged to nobody shows.
///
/// `-Dlimits.endpoints=REGEX` selects endpoints.
@Tag("nightly")
@Isolated
class EveryLimitIT {
    private static final String SELECTED = System.getProperty("limits.endpoints", ".");
    private static final String PEER_PORT = "the peer port";
    private static final double TOLERANCE = 1.15;

    /// An endpoint that throttles its clients would take any time.
    private static final long PHASE_MILLIS_MAX = 3_000;

    private static final List<ServiceDescriptor> SERVICES =
            List.of(
                    KVGrpc.getServiceDescriptor(),
                    WatchGrpc.getServiceDescriptor(),
                    LeaseGrpc.getServiceDescriptor(),
                    ClusterGrpc.getServiceDescriptor(),
                    MaintenanceGrpc.getServiceDescriptor(),
                    AuthGrpc.getServiceDescriptor(),
                    LockGrpc.getServiceDescriptor(),
                    ElectionGrpc.getServiceDescriptor(),
                    KVServiceGrpc.getServiceDescriptor(),
                    LeaseServiceGrpc.getServiceDescriptor(),
                    AdminServiceGrpc.getServiceDescriptor(),
                    DebugServiceGrpc.getServiceDescriptor(),
                    HealthGrpc.getServiceDescriptor(),
                    ServerReflectionGrpc.getServiceDescriptor());

    @RegisterExtension private final Cluster cluster = new Cluster();

    private final List<String> violations = new ArrayList<>();
    private List<String> tokens = List.of();
    private String rootToken = "";

    @SuppressWarnings("NullAway.Init") // Set when the member starts.
    private Channel root;

    private long idleBytes;

    @Test
    void noEndpointKillsAMemberOrHoldsMemoryThatNobodyIsChargedFor() throws Exception {
        var target = start();
        var absent = cluster.without(target).getLast();
        var watch = WatchGrpc.newBlockingV2Stub(root).watch();
        var create = WatchCreateRequest.newBuilder().setKey(copyFromUtf8("w"));
        watch.write(WatchRequest.newBuilder().setCreateRequest(create).build());
        assertThat(watch.read(60, SECONDS).getCreated()).isTrue();

        var selected = Pattern.compile(SELECTED).asPredicate();
        var endpoints =
                Stream.concat(
                        FeatureList.endpoints(FeatureList.all()).names().stream(),
                        Stream.of(PEER_PORT));
        var count = 0;
        for (var endpoint : endpoints.filter(selected).toList()) {
            if (count++ % 20 == 0) {
                absent.kill();
            } else if (count % 20 == 10) {
                absent.start();
            }
            attack(target, endpoint);
            cleanUp("x", "y");
            kv().put(PutRequest.newBuilder().setKey(copyFromUtf8("w")).build());
            assertThat(watch.read(60, SECONDS).getEventsCount()).isEqualTo(1);
        }
        assertThat(violations).isEmpty();

        for (var member : cluster.members()) {
            member.requireRunning();
            member.kill();
        }
        for (var member : cluster.members()) {
            member.start();
        }
        cluster.awaitLeader();
        rootToken = logIn(target, "root");
        root = as(target, rootToken);
        cleanUp("k", "m");
        for (var member : cluster.members()) {
            cluster.await("the state is freed", () -> metric(member, "state") < 1 << 20);
        }
    }

    /// Returns the member to attack, which is the leader.
    private MemberProcess start() throws Exception {
        var launcher =
                MemberCommand.installLauncher(
                        cluster.directory(), "-Xmx90m -XX:TieredStopAtLevel=1");
        var backup = cluster.directory().resolve("backup");
        cluster.start(
                3,
                it ->
                        it.useCommand(launcher)
                                .set("internal.check_contracts", false)
                                .set("raft.priority", it.id() == 1 ? 2 : 1)
                                .set("auth.token_ttl_secs", 3_600)
                                .set("backup.url", backup));
        var target = cluster.member(1);
        cluster.put(target, "k", "v".repeat(20_000));
        for (var i = 0; i < 5; i++) {
            cluster.put(target, "l" + i, "v".repeat(700_000));
        }
        root = cluster.connect(target);
        var auth = AuthGrpc.newBlockingStub(root);
        for (var name : List.of("root", "user")) {
            auth.userAdd(AuthUserAddRequest.newBuilder().setName(name).setPassword(name).build());
            auth.roleAdd(AuthRoleAddRequest.newBuilder().setName(name).build());
            auth.userGrantRole(
                    AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name).build());
        }
        var zero = ByteString.copyFrom(new byte[1]);
        auth.roleGrantPermission(grant(Permission.Type.READ, zero, zero));
        auth.roleGrantPermission(
                grant(Permission.Type.READWRITE, copyFromUtf8("x"), copyFromUtf8("y")));
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
        tokens = List.of("", logIn(target, "user"));
        rootToken = logIn(target, "root");
        root = as(target, rootToken);
        LeaseGrpc.newBlockingStub(root)
                .leaseGrant(LeaseGrantRequest.newBuilder().setID(1).setTTL(3_600).build());
        idleBytes = LiveHeap.of(target).bytes();
        fill();
        return target;
    }

    private static AuthRoleGrantPermissionRequest grant(
            Permission.Type type, ByteString key, ByteString end) {
        var permission = Permission.newBuilder().setPermType(type).setKey(key).setRangeEnd(end);
        return AuthRoleGrantPermissionRequest.newBuilder()
                .setName("user")
                .setPerm(permission)
                .build();
    }

    /// Takes two thirds of the quota. The attacks take the rest.
    private void fill() {
        for (var batch = 0; batch < 800; batch++) {
            var txn = TxnRequest.newBuilder();
            for (var i = 0; i < 128; i++) {
                txn.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(copyFromUtf8("k/%d/%d".formatted(batch, i)))
                        .setValue(copyFromUtf8("%0150d".formatted(i * 800 + batch)));
            }
            kv().txn(txn.build());
        }
    }

    private void attack(MemberProcess target, String endpoint) throws Exception {
        try (var siege = new Siege(target)) {
            if (endpoint.equals(PEER_PORT)) {
                var frame =
                        ("BALSA/1\n\0\0\u00ff\u00ff" + "\n\0".repeat(30_000)).getBytes(ISO_8859_1);
                run(1_000, i -> siege.send(target.peerPort(), Arrays.copyOf(frame, 13 + 60 * i)));
            } else if (endpoint.contains(" ")) {
                attackRoute(siege, target.clientPort(), endpoint);
            } else {
                for (var plausible : ExtremeRequests.plausible(method(endpoint)).reversed()) {
                    attackRpc(siege, method(endpoint), plausible);
                }
            }
            cluster.requireRunning();
            compareHeapWithMetrics(target, endpoint + " " + siege.outcomes());
        }
    }

    private void attackRpc(Siege siege, MethodDescriptor method, Message plausible)
            throws Exception {
        var extremes = ExtremeRequests.of(plausible);
        var isPermitted =
                FeatureList.endpoints(FeatureList.all()).named(name(method)).access()
                        != EndpointRules.Access.ADMIN;
        var channels = List.of(siege.channel(1), siege.channel(1));
        run(
                2 * Math.max(isPermitted ? 16 : 2, extremes.size()),
                i ->
                        siege.call(
                                channels.get(i % 2),
                                method,
                                tokens.get(i % 2),
                                extremes.get(i / 2 % extremes.size()).get()));
        var others = List.of(siege.channel(1), siege.channel(1));
        run(
                isPermitted ? 4_000 : 200,
                i -> siege.call(others.get(i % 2), method, tokens.get(i % 2), plausible));
    }

    private void attackRoute(Siege siege, int port, String route) throws Exception {
        var plausible = ExtremeRequests.plausible(route);
        var extremes = ExtremeRequests.of(plausible);
        run(
                2 * extremes.size(),
                i -> siege.send(port, extremes.get(i / 2).get().encode(tokens.get(i % 2))));
        run(200, i -> siege.send(port, plausible.encode(tokens.get(i % 2))));
    }

    /// Starts all requests at once, and waits for their outcomes while there are new ones.
    private static void run(int count, IntFunction<CompletableFuture<?>> request)
            throws InterruptedException {
        var pending = new ArrayList<CompletableFuture<?>>();
        for (var i = 0; i < count; i++) {
            pending.add(request.apply(i));
        }
        var deadline = System.nanoTime() + MILLISECONDS.toNanos(PHASE_MILLIS_MAX);
        for (var quiet = 0; quiet < 8 && !pending.isEmpty() && System.nanoTime() < deadline; ) {
            MILLISECONDS.sleep(50);
            quiet = pending.removeIf(CompletableFuture::isDone) ? 0 : quiet + 1;
        }
    }

    /// The memory of running tasks is bounded by the number of threads, and is not in the metrics.
    private static void awaitIdle(MemberProcess member) throws Exception {
        var process = ProcessHandle.of(member.pid()).orElseThrow();
        Polling.untilTrue(
                "the member is idle",
                () -> {
                    member.requireRunning();
                    var before = process.info().totalCpuDuration().orElseThrow();
                    MILLISECONDS.sleep(200);
                    return process.info().totalCpuDuration().orElseThrow().minus(before).toMillis()
                            < 50;
                });
    }

    private void compareHeapWithMetrics(MemberProcess member, String what) throws Exception {
        for (var attempt = 1; ; attempt++) {
            awaitIdle(member);
            var charged = metric(member, "\\w+");
            var heap = LiveHeap.of(member);
            var live = heap.bytes();
            var line =
                    "%s: %d KiB live, %d KiB idle and %d KiB charged"
                            .formatted(what, live >> 10, idleBytes >> 10, charged >> 10);
            if (live <= TOLERANCE * (idleBytes + charged)) {
                System.out.println(line);
                return;
            } else if (attempt == 3) {
                System.out.println(line + "\n" + heap.histogram().substring(0, 3_000));
                violations.add(line);
                return;
            }
            SECONDS.sleep(1);
        }
    }

    /// The bytes in use of the parts of the heap that match a regular expression. The anonymous
    /// attacks come from this address, and use up its share.
    private long metric(MemberProcess member, String parts) throws Exception {
        var metrics =
                Polling.until(
                        "the metrics",
                        () -> {
                            member.requireRunning();
                            return Optional.of(member.http().get("/metrics", rootToken))
                                    .filter(Response::isOk);
                        });
        return (long)
                Pattern.compile(
                                "(?m)^balsa_memory_bytes\\{.*part=\"%s\".* (\\S+)$"
                                        .formatted(parts))
                        .matcher(metrics.body())
                        .results()
                        .mapToDouble(match -> Double.parseDouble(match.group(1)))
                        .sum();
    }

    /// Deletes and compacts a range.
    private void cleanUp(String key, String end) {
        var range =
                DeleteRangeRequest.newBuilder()
                        .setKey(copyFromUtf8(key))
                        .setRangeEnd(copyFromUtf8(end));
        var deletion = kv().deleteRange(range.build());
        if (deletion.getDeleted() > 0) {
            var revision = deletion.getHeader().getRevision();
            kv().compact(CompactionRequest.newBuilder().setRevision(revision).build());
        }
    }

    private KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(root).withWaitForReady().withDeadlineAfter(60, SECONDS);
    }

    private String logIn(MemberProcess member, String user) {
        return AuthGrpc.newBlockingStub(cluster.connect(member))
                .authenticate(
                        AuthenticateRequest.newBuilder().setName(user).setPassword(user).build())
                .getToken();
    }

    private Channel as(MemberProcess member, String token) {
        var headers = new Metadata();
        headers.put(Siege.TOKEN, token);
        return ClientInterceptors.intercept(
                cluster.connect(member), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static MethodDescriptor method(String name) {
        return SERVICES.stream()
                .flatMap(service -> service.getMethods().stream())
                .filter(method -> method.getFullMethodName().equals(name))
                .map(method ->
                        ((ProtoMethodDescriptorSupplier)
                                        requireNonNull(method.getSchemaDescriptor()))
                                .getMethodDescriptor())
                .findFirst()
                .orElseThrow(() -> new AssertionError("add the service of " + name));
    }

    private static String name(MethodDescriptor method) {
        return method.getService().getFullName() + "/" + method.getName();
    }
}
