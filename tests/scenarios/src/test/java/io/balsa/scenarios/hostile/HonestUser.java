package io.balsa.scenarios.hostile;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.scenarios.Polling;
import io.balsa.scenarios.hostile.Latencies.Due;
import io.balsa.scenarios.hostile.Latencies.Operation;
import io.balsa.scenarios.hostile.Latencies.Phase;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LockGrpc;
import io.balsa.wire.etcd.LockRequest;
import io.balsa.wire.v1.IdempotencyKey;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;

import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Holds a lock, renews leases, watches, reads and writes at fixed rates, at each member in turn.
///
/// Every request has its own virtual thread, so a slow one does not delay the next. Nothing is
/// retried after a failure: every failure is a violation.
final class HonestUser implements AutoCloseable {
    private static final long TTL_SECONDS = 4;
    private static final long TIMEOUT_SECONDS = 5;
    private static final int KEYS = 100;

    /// Not a multiple of the number of members, so that each lease is renewed at each member.
    private static final int LEASES = 10;

    /// Long enough for [Attack#LARGE_SESSIONS] to evict the session, if it can.
    private static final Duration RETRY_DELAY = Duration.ofSeconds(6);

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(10);

    private final List<Integer> ports;
    private final List<ManagedChannel> channels;
    private final Latencies latencies = new Latencies();
    private final Tally violations = new Tally();
    private final ExecutorService pacers = Executors.newCachedThreadPool();
    private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Long> leases = new ArrayList<>();
    private final List<HonestWatch> watches = new ArrayList<>();
    private final Map<Long, KeepAliveStream> keepAlives = new ConcurrentHashMap<>();
    private final Queue<Long> acknowledgedRevisions = new ConcurrentLinkedQueue<>();
    private volatile Phase phase = Phase.WARM_UP;
    private volatile String token = "";

    private interface Request {
        /// @param number counts the requests of this kind, from 0
        void send(int number, Due due) throws Exception;
    }

    HonestUser(List<Integer> ports) {
        this.ports = ports;
        channels = ports.stream().map(port -> Rpc.channel(port).build()).toList();
    }

    /// @param putsPerSecond there are half as many gets, and a quarter as many lease renewals
    void start(int putsPerSecond) {
        channels.forEach(channel -> token = User.HONEST.logIn(channel));
        var revision = kv(0).range(Dataset.range(HonestWatch.PREFIX)).getHeader().getRevision();
        for (var member = 0; member < channels.size(); member++) {
            var watch = new HonestWatch(latencies, violations);
            watch.start(member(member), revision);
            watches.add(watch);
        }
        var grant = LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build();
        for (var i = 0; i < LEASES; i++) {
            var stub = LeaseGrpc.newBlockingStub(member(i));
            leases.add(stub.withDeadlineAfter(TIMEOUT_SECONDS, SECONDS).leaseGrant(grant).getID());
        }
        pace(
                "lease renewal",
                putsPerSecond / 4,
                measured(Operation.LEASE_RENEWAL, (number, _) -> renew(number)));
        var lock = lock();
        pace("lock check", 4, (number, _) -> checkLock(number, lock));
        pace("put", putsPerSecond, measured(Operation.PUT, this::put));
        pace(
                "get",
                putsPerSecond / 2,
                measured(
                        Operation.GET,
                        (number, _) -> kv(number).range(Dataset.range(key(number)))));
        pace("idempotent put", 2, (number, _) -> putAndRetry(number));
        pace("login", 1, (number, _) -> logIn(number));
        pace("GET /healthz", 6, (number, _) -> checkHealth(number));
    }

    void enter(Phase next) {
        phase = next;
    }

    Latencies latencies() {
        return latencies;
    }

    /// Stops sending, waits for the outstanding responses and events, and returns the violations.
    List<String> finish() throws Exception {
        pacers.shutdownNow();
        pacers.close();
        requests.close();
        try {
            Polling.untilTrue("all events arrive", CATCH_UP_TIMEOUT, () -> missedEvents() == 0);
        } catch (AssertionError _) {
            violations.add("%d watch events were missed".formatted(missedEvents()));
        }
        return violations.lines();
    }

    private void put(int number, Due due) {
        var response = kv(number).put(Dataset.put(key(number), HonestWatch.value(due)));
        acknowledgedRevisions.add(response.getHeader().getRevision());
    }

    /// Half of the leases, among them that of the lock, have a stream that stays open. The others
    /// get a new one for each renewal, as with `etcdctl lease keep-alive --once`.
    private void renew(int number) throws Exception {
        long lease = leases.get(number % LEASES);
        var staysOpen = number % LEASES < LEASES / 2;
        var stream =
                staysOpen
                        ? keepAlives.compute(
                                lease,
                                (_, open) ->
                                        open == null || open.hasFailed()
                                                ? new KeepAliveStream(member(number), lease)
                                                : open)
                        : new KeepAliveStream(member(number), lease);
        try {
            if (stream.renew().get(TIMEOUT_SECONDS, SECONDS) <= 0) {
                violations.add("a lease expired");
            }
        } finally {
            if (!staysOpen) {
                stream.end();
            }
        }
    }

    /// Returns the key that exists for as long as the lock is held.
    private String lock() {
        var name = Rpc.bytes(Dataset.HONEST_PREFIX + "lock");
        return LockGrpc.newBlockingStub(member(0))
                .withDeadlineAfter(TIMEOUT_SECONDS, SECONDS)
                .lock(LockRequest.newBuilder().setName(name).setLease(leases.getFirst()).build())
                .getKey()
                .toStringUtf8();
    }

    private void checkLock(int number, String lock) {
        if (kv(number).range(Dataset.range(lock)).getCount() == 0) {
            violations.add("the lock was lost");
        }
    }

    /// Retries a write on another member, as a client does after a lost response.
    private void putAndRetry(int number) throws InterruptedException {
        var key = Dataset.HONEST_PREFIX + "once/" + number;
        var once = Rpc.newSession();
        putOnce(number, key, once);
        SECONDS.sleep(RETRY_DELAY.toSeconds());
        putOnce(number + 1, key, once.toBuilder().setFirstAttempt(false).build());
        if (kv(number).range(Dataset.range(key)).getKvs(0).getVersion() != 1) {
            violations.add("a write was applied twice");
        }
    }

    private void putOnce(int number, String key, IdempotencyKey once) {
        KVGrpc.newBlockingStub(Rpc.withOnce(member(number), once))
                .withDeadlineAfter(TIMEOUT_SECONDS, SECONDS)
                .put(Dataset.put(key, "v"));
    }

    private void logIn(int number) {
        token =
                AuthGrpc.newBlockingStub(channels.get(number % channels.size()))
                        .withDeadlineAfter(TIMEOUT_SECONDS, SECONDS)
                        .authenticate(User.HONEST.credentials())
                        .getToken();
    }

    private void checkHealth(int number) throws Exception {
        var http = new RawHttp(InetAddress.getLoopbackAddress(), ports.get(number % ports.size()));
        var status = http.call(new RawHttp.Request("GET /healthz", "", "").encode());
        if (!status.equals("200")) {
            violations.add("GET /healthz returned " + status);
        }
    }

    private long missedEvents() {
        return watches.stream()
                .mapToLong(watch ->
                        acknowledgedRevisions.stream().filter(put -> !watch.hasSeen(put)).count())
                .sum();
    }

    private Request measured(Operation operation, Request request) {
        return (number, due) -> {
            try {
                request.send(number, due);
            } finally {
                latencies.record(operation, due);
            }
        };
    }

    private void pace(String name, int perSecond, Request request) {
        pacers.execute(() -> {
            var start = System.nanoTime();
            try {
                for (var next = 0; !pacers.isShutdown(); next++) {
                    var number = next;
                    var nanos = start + SECONDS.toNanos(number) / perSecond;
                    NANOSECONDS.sleep(nanos - System.nanoTime());
                    var due = new Due(phase, nanos);
                    requests.execute(() -> send(name, request, number, due));
                }
            } catch (InterruptedException _) {
                // Finished.
            }
        });
    }

    private void send(String name, Request request, int number, Due due) {
        try {
            request.send(number, due);
        } catch (Exception failure) {
            var status = Status.fromThrowable(failure);
            var reason =
                    status.getCode() == Status.Code.UNKNOWN
                            ? failure.toString()
                            : status.getCode().name();
            // The description of a timeout is different each time.
            if (status.getDescription() != null
                    && status.getCode() != Status.Code.DEADLINE_EXCEEDED) {
                reason += ", " + status.getDescription();
            }
            var when = due.phase().name().toLowerCase(Locale.ROOT);
            violations.add("%s failed in phase %s: %s".formatted(name, when, reason));
        }
    }

    private static String key(int number) {
        return HonestWatch.PREFIX + number % KEYS;
    }

    private KVGrpc.KVBlockingStub kv(int number) {
        return KVGrpc.newBlockingStub(member(number)).withDeadlineAfter(TIMEOUT_SECONDS, SECONDS);
    }

    private Channel member(int number) {
        return Rpc.withToken(channels.get(number % channels.size()), token);
    }

    @Override
    public void close() {
        pacers.shutdownNow();
        pacers.close();
        requests.shutdownNow();
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
