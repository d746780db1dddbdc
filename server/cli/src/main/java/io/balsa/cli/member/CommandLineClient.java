package io.balsa.cli.member;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.ProgressBar;
import io.balsa.client.AsyncKeys;
import io.balsa.client.AsyncLeases;
import io.balsa.client.BalsaClient;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.Consistency;
import io.balsa.client.Endpoint;
import io.balsa.client.FailureReason;
import io.balsa.client.KeyChanges;
import io.balsa.client.KeyWatch;
import io.balsa.client.WatchQuery;
import io.balsa.client.admin.AsyncAdmin;
import io.balsa.client.admin.AsyncMaintenance;
import io.balsa.client.admin.MemberStatus;
import io.balsa.client.admin.MemberStatus.Role;
import io.balsa.client.call.FailureCauses;
import io.balsa.client.recipes.Recipes;
import io.balsa.client.users.AsyncUsers;
import io.balsa.tls.TlsFailures;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.grpc.LoadBalancerRegistry;
import io.grpc.netty.NettyChannelBuilder;

import org.jspecify.annotations.Nullable;

import java.io.PrintWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Sends the requests of one command. Failures become a [CommandLineFailure] that names the member
/// and suggests a fix.
///
/// It first checks that some member responds, so that a mistyped port fails immediately instead of
/// after the default timeout.
public final class CommandLineClient implements AutoCloseable {
    /// The timeout of the status requests that diagnose a failed call.
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(200);

    private final BalsaClient client;
    private final List<Endpoint> endpoints;
    private final ProgressBar waiting;
    private final Duration timeout;
    private final long retryEndNanos;
    private final AtomicBoolean mayBeStarting = new AtomicBoolean();
    private boolean hasRetried;
    private @Nullable Endpoint clusterMember;

    /// @param retryTime how long to retry the first connection
    CommandLineClient(ClientOptions options, Duration retryTime, PrintWriter err) {
        this.client = BalsaClient.of(options);
        this.endpoints = options.endpoints();
        this.waiting = ProgressBar.to(err);
        this.timeout = options.timeout();
        this.retryEndNanos = System.nanoTime() + retryTime.toNanos();
    }

    /// A client that shows no progress, and does not retry its first connection.
    public static CommandLineClient open(ConnectionSettings settings, Duration timeout) {
        var nowhere = new PrintWriter(Writer.nullWriter());
        return new CommandLineClient(settings.clientOptions(timeout), Duration.ZERO, nowhere);
    }

    /// Initializes most of what the first request needs, without opening a connection.
    public static void preload() {
        Thread.startVirtualThread(InetAddress::getLoopbackAddress);
        BalsaClient.of("localhost:1").close();
        NettyChannelBuilder.forAddress("localhost", 1).usePlaintext();
        var _ = KVGrpc.getRangeMethod();
        var _ = AdminServiceGrpc.getServiceDescriptor();
        var _ = LoadBalancerRegistry.getDefaultRegistry();
    }

    /// The endpoints, in the given order.
    public List<Endpoint> endpoints() {
        return endpoints;
    }

    /// Reads keys. A local read does not require the member to belong to a cluster.
    ///
    /// @throws CommandLineFailure if the request fails
    public <T> T read(Consistency consistency, Function<AsyncKeys, CompletableFuture<T>> request) {
        if (consistency == Consistency.LOCAL) {
            awaitAnyMember();
        } else {
            awaitCluster();
        }
        return await("reading", request.apply(client.asyncKeys()));
    }

    /// Sends a key-value request.
    ///
    /// @param what the activity for the progress bar, such as `writing`
    /// @throws CommandLineFailure if the request fails
    public <T> T keys(String what, Function<AsyncKeys, CompletableFuture<T>> request) {
        awaitCluster();
        return await(what, request.apply(client.asyncKeys()));
    }

    /// Sends a lease request.
    ///
    /// @param what the activity for the progress bar, such as `granting`
    /// @throws CommandLineFailure if the request fails
    public <T> T leases(String what, Function<AsyncLeases, CompletableFuture<T>> request) {
        awaitCluster();
        return await(what, request.apply(client.asyncLeases()));
    }

    /// Sends a request about users and roles.
    ///
    /// @param what the activity for the progress bar, such as `changing`
    /// @throws CommandLineFailure if the request fails
    public <T> T users(String what, Function<AsyncUsers, CompletableFuture<T>> request) {
        awaitCluster();
        return await(what, request.apply(client.asyncUsers()));
    }

    /// Locks and elections.
    ///
    /// @throws CommandLineFailure if no member responds
    public Recipes recipes() {
        awaitCluster();
        return client.recipes();
    }

    /// Sends an admin request.
    ///
    /// @param what the activity for the progress bar, such as `promoting`
    /// @throws CommandLineFailure if the request fails
    public <T> T admin(String what, Function<AsyncAdmin, CompletableFuture<T>> request) {
        awaitCluster();
        return await(what, request.apply(client.asyncAdmin()));
    }

    /// Sends a request about members or alarms, in etcd's API.
    ///
    /// @param what the activity for the progress bar, such as `reading`
    /// @throws CommandLineFailure if the request fails
    public <T> T maintenance(
            String what, Function<AsyncMaintenance, CompletableFuture<T>> request) {
        awaitCluster();
        return await(what, request.apply(client.asyncMaintenance()));
    }

    /// For requests whose failure should not end the command.
    public AsyncAdmin admin() {
        return client.asyncAdmin();
    }

    /// Watches keys.
    ///
    /// @param listener returns whether to keep watching
    /// @throws CommandLineFailure if the watch fails
    public void watch(WatchQuery query, Predicate<KeyChanges> listener)
            throws InterruptedException {
        var enough = new CompletableFuture<Void>();
        Consumer<KeyChanges> consumer =
                response -> {
                    if (!enough.isDone() && !listener.test(response)) {
                        enough.complete(null);
                    }
                };
        awaitCluster();
        try (var watch = client.asyncKeys().watch(query, consumer)) {
            awaitEnd(CompletableFuture.anyOf(enough, watch.end()));
        }
    }

    /// Passes the changes of a watch to `listener`, up to a revision that exists.
    ///
    /// @throws CommandLineFailure if the watch fails
    public void watchUntil(WatchQuery query, long last, Consumer<KeyChanges.Change> listener)
            throws InterruptedException {
        var started = new CompletableFuture<KeyWatch>();
        var reached = new CompletableFuture<Void>();
        Consumer<KeyChanges> consumer =
                response -> {
                    response.changes().stream()
                            .filter(change -> change.current().modRevision() <= last)
                            .forEach(listener);
                    if (response.revision() >= last) {
                        reached.complete(null);
                    } else {
                        started.join().requestProgress();
                    }
                };
        awaitCluster();
        try (var watch = client.asyncKeys().watch(query, consumer)) {
            started.complete(watch);
            watch.requestProgress();
            awaitEnd(CompletableFuture.anyOf(reached, watch.end()));
        }
    }

    /// Whether a request has failed for this reason.
    public static boolean isCausedBy(CommandLineFailure failure, FailureReason reason) {
        return failure.getCause() instanceof CallFailure cause && cause.reason() == reason;
    }

    /// Waits for an open-ended operation to finish.
    ///
    /// @throws CommandLineFailure if it fails
    public void awaitEnd(CompletableFuture<?> end) throws InterruptedException {
        try {
            end.get();
        } catch (ExecutionException failure) {
            throw explain(failure);
        }
    }

    /// Waits for a response and shows progress.
    ///
    /// @throws CommandLineFailure if the request fails
    public <T> T await(Supplier<ProgressBar.Step> step, CompletableFuture<T> response) {
        try {
            return waiting.await(response, step);
        } catch (ExecutionException failure) {
            throw explain(failure);
        }
    }

    /// Waits for a response, and shows an activity such as `connecting`.
    public <T> T await(String what, CompletableFuture<T> response) {
        return await(() -> ProgressBar.Step.of(what), response);
    }

    private CommandLineFailure explain(ExecutionException failure) {
        return switch (failure.getCause()) {
            case CommandLineFailure known -> known;
            case CallFailure known -> explain(known);
            case null, default ->
                    CommandLineFailure.failed("internal error: " + failure.getCause(), failure);
        };
    }

    /// A member that is waiting for a leader cannot report that before the call times out. So after
    /// a timeout, this queries the status of all members.
    private CommandLineFailure explain(CallFailure failure) {
        var explained = FailureAdvice.explain(failure);
        if (failure.reason() != FailureReason.TIMED_OUT) {
            return explained;
        }
        var leaderless = new ArrayList<String>();
        for (var pending : endpoints.stream().map(this::knowsALeader).toList()) {
            var known = pending.join();
            if (known.isPresent() && known.get().hasLeader()) {
                return explained;
            }
            known.ifPresent(status -> leaderless.add("member " + status.self().id()));
        }
        return leaderless.isEmpty() ? explained : FailureAdvice.leaderless(failure, leaderless);
    }

    private CompletableFuture<Optional<MemberStatus>> knowsALeader(Endpoint endpoint) {
        return status(endpoint, STATUS_TIMEOUT)
                .thenApply(Optional::of)
                .exceptionally(_ -> Optional.empty());
    }

    /// Waits until any member responds.
    ///
    /// @throws CommandLineFailure if none does
    public void awaitAnyMember() {
        connect(_ -> true);
    }

    /// Waits until a member that belongs to a cluster responds, and returns it.
    ///
    /// @throws CommandLineFailure if none does
    public Endpoint awaitCluster() {
        if (clusterMember == null) {
            clusterMember = connect(status -> !isNonMember(status));
        }
        return clusterMember;
    }

    private Endpoint connect(Predicate<MemberStatus> isWanted) {
        while (true) {
            try {
                return await("connecting", first(isWanted));
            } catch (CommandLineFailure failure) {
                if (failure.exitCode() != ExitCode.UNREACHABLE || !pauseBeforeRetry()) {
                    throw failure;
                }
            }
        }
    }

    /// Call it after no member has responded. Returns true, after a pause, if one may still be
    /// starting and there is time for another attempt.
    public boolean pauseBeforeRetry() {
        var leftNanos = retryEndNanos - System.nanoTime();
        if (!mayBeStarting.getAndSet(false) || leftNanos < 2 * RETRY_PAUSE.toNanos()) {
            return false;
        }
        hasRetried = true;
        LockSupport.parkNanos(RETRY_PAUSE.toNanos());
        return true;
    }

    /// The status of one member. Not retried.
    public CompletableFuture<MemberStatus> status(Endpoint endpoint, Duration time) {
        return client.asyncAdmin()
                .withTimeout(time)
                .status(endpoint)
                .whenComplete((_, thrown) -> {
                    if (thrown != null
                            && FailureCauses.isCall(thrown, FailureReason.UNREACHABLE)
                            && TlsFailures.explain(thrown).isEmpty()) {
                        mayBeStarting.set(true);
                    }
                });
    }

    /// The timeout of the next attempt to connect.
    public Duration connectTimeout() {
        var leftNanos = Math.max(retryEndNanos - System.nanoTime(), RETRY_PAUSE.toNanos());
        return hasRetried ? Duration.ofNanos(leftNanos) : timeout;
    }

    /// Whether a member neither belongs to a cluster nor is joining one.
    public static boolean isNonMember(MemberStatus status) {
        return !status.hasLeader()
                && (status.role() == Role.NOT_A_MEMBER || status.role() == Role.REMOVED);
    }

    /// Completes with the first member whose status matches.
    private CompletableFuture<Endpoint> first(Predicate<MemberStatus> isWanted) {
        var first = new CompletableFuture<Endpoint>();
        var silent = new ArrayList<String>();
        var unwanted = new LinkedHashMap<Endpoint, Role>();
        for (var endpoint : endpoints) {
            var _ =
                    status(endpoint, connectTimeout())
                            .whenComplete((status, thrown) -> {
                                if (thrown == null && isWanted.test(status)) {
                                    first.complete(endpoint);
                                    return;
                                }
                                synchronized (silent) {
                                    if (thrown == null) {
                                        unwanted.put(endpoint, status.role());
                                    } else {
                                        silent.add(message(thrown));
                                    }
                                    if (silent.size() + unwanted.size() == endpoints.size()) {
                                        first.completeExceptionally(none(unwanted, silent));
                                    }
                                }
                            });
        }
        return first;
    }

    private CommandLineFailure none(Map<Endpoint, Role> outside, List<String> silent) {
        if (!outside.isEmpty()) {
            return FailureAdvice.noCluster(outside, silent);
        }
        var failure = FailureAdvice.noResponse(silent);
        return endpoints.size() > 1 ? failure : failure.at(endpoints.getFirst().toString());
    }

    /// Why a member did not respond, without the endpoint prefix.
    public static String reason(Endpoint endpoint, Throwable thrown) {
        var message = message(thrown);
        var name = endpoint + ": ";
        return message.startsWith(name) ? message.substring(name.length()) : message;
    }

    private static String message(Throwable thrown) {
        return "" + FailureCauses.of(thrown).getMessage();
    }

    @Override
    public void close() {
        client.close();
    }
}
