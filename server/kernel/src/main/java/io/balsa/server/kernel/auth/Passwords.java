package io.balsa.server.kernel.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.kernel.request.admission.FairQueue;
import io.balsa.server.kernel.request.admission.Requester;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.runtime.ServiceRuntime;

import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.jspecify.annotations.Nullable;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Hashes and verifies passwords with bcrypt, as etcd does, so that each can use the other's
/// snapshots. It also verifies an [Argon2Hash]. Thread-safe.
///
/// A hash takes tens of milliseconds, which is what slows down guessing. A single thread computes
/// the hashes. Client networks share it round-robin, and a network that sends a wrong password is
/// paused.
///
/// Many clients log in again for every stream, and must not queue behind a brute-force attack. So
/// verified passwords are cached and accepted immediately. But that fast path would also tell an
/// attacker immediately that a guess is wrong, whatever happens to the request afterwards. Each
/// miss therefore disables the fast path for that user name for a while. Attempts during that time
/// wait in a separate queue with a longer pause, and do not delay other users of their network.
public final class Passwords {
    /// What bcrypt can take of a password, in UTF-8.
    public static final int BYTES_MAX = 72;

    public static final int COST_MIN = 4;

    /// With a higher cost, each login would take many seconds.
    public static final int COST_MAX = 17;

    /// The pause of a network after a wrong password.
    private static final long PAUSE_NANOS = MILLISECONDS.toNanos(200);

    /// How long a miss disables the fast path, and the pause after a wrong password during that
    /// time.
    static final long SUSPICION_NANOS = SECONDS.toNanos(2);

    /// Longer passwords are not digested on the caller's thread.
    private static final int FAST_PATH_CHARACTERS_MAX = 1_024;

    private static final int KEY_BYTES = 32;
    private static final int SALT_BYTES = 16;
    private static final String DIGEST = "HmacSHA256";

    /// The size of the LRU cache of verified passwords.
    private static final int KNOWN_MAX = 10_000;

    /// The version, the cost, and then the salt with the hash.
    private static final Pattern HASH = Pattern.compile("\\$2[aby]\\$(\\d\\d)\\$[./A-Za-z0-9]{53}");

    private final RandomGenerator random;
    private final int cost;

    /// The HMAC key for cached passwords. Neither it nor the digests leave this process.
    private final SecretKeySpec key;

    /// The digests of verified passwords, by password hash.
    private final Map<String, byte[]> verified = Collections.synchronizedMap(recentlyUsed());

    /// When the fast path last missed, by the hash code of the user name, which may be long.
    /// Guarded by this.
    private final Map<Integer, Long> misses = recentlyUsed();

    private final Executor thread;
    private final FairQueue queue;
    private final Scheduler timer;

    /// @param cost of new hashes. One more takes twice as long
    /// @param waitingMax how many passwords a network may have queued
    /// @param timeoutNanos how long a password may be queued
    public Passwords(ServiceRuntime runtime, int cost, int waitingMax, long timeoutNanos) {
        this.random = runtime.random();
        this.cost = cost;
        this.key = new SecretKeySpec(randomBytes(KEY_BYTES), DIGEST);
        this.thread = runtime.pool("passwords-", 1);
        this.timer = runtime.scheduler();
        var limits = new FairQueue.Limits(1, 1, waitingMax, timeoutNanos);
        this.queue = new FairQueue(limits, timer::nanoTime);
    }

    private static <K, V> Map<K, V> recentlyUsed() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > KNOWN_MAX;
            }
        };
    }

    /// Whether `text` is a bcrypt hash that is not too costly to check.
    public static boolean isHash(String text) {
        var parts = HASH.matcher(text);
        var cost = parts.matches() ? Integer.parseInt(parts.group(1)) : 0;
        return cost >= COST_MIN && cost <= COST_MAX;
    }

    /// Whether any password can match `hash`, which comes from a snapshot or a backup.
    public static boolean canVerify(String hash) {
        return isHash(hash) || Argon2Hash.parse(hash) != null;
    }

    /// Whether all of `password` would count.
    public static boolean fits(String password) {
        return password.length() <= BYTES_MAX && password.getBytes(UTF_8).length <= BYTES_MAX;
    }

    /// The hash of a new password, which [#fits].
    public CompletableFuture<String> hash(Requester client, String password) {
        return enqueue(client, () -> newHash(password), _ -> 0);
    }

    private String newHash(String password) {
        return OpenBSDBCrypt.generate(
                "2a", password.getBytes(UTF_8), randomBytes(SALT_BYTES), cost);
    }

    /// Verifies a password. Fails with a [io.balsa.server.kernel.request.RequestFailure] if the
    /// check was dropped.
    ///
    /// @param hash empty if there is none: the result is false, and takes just as long
    public CompletableFuture<Boolean> check(
            Requester client, String user, String password, String hash) {
        var digest = password.length() <= FAST_PATH_CHARACTERS_MAX ? digest(password) : null;
        Supplier<Boolean> inFull = () -> isValid(password, hash);
        return switch (fastPath(user, digest, hash)) {
            case HIT -> completedFuture(true);
            case MISS -> enqueue(client, inFull, isValid -> isValid ? 0 : PAUSE_NANOS);
            case SUSPECT ->
                    enqueue(
                            new Requester(
                                    new Suspects(client.owner()),
                                    client.connection(),
                                    client.cancellation()),
                            inFull,
                            isValid -> isValid ? 0 : SUSPICION_NANOS);
        };
    }

    private enum FastPath {
        HIT,
        MISS,

        /// The fast path was disabled, or missed again soon after it was re-enabled.
        SUSPECT
    }

    /// The attempts of a network that are [FastPath#SUSPECT].
    private record Suspects(Object network) {}

    private synchronized FastPath fastPath(String user, byte @Nullable [] digest, String hash) {
        var now = timer.nanoTime();
        var missedAt = misses.get(user.hashCode());
        if (missedAt != null && now - missedAt < SUSPICION_NANOS) {
            return FastPath.SUSPECT;
        }
        if (digest != null && MessageDigest.isEqual(digest, verified.get(hash))) {
            return FastPath.HIT;
        }
        misses.put(user.hashCode(), now);
        return missedAt != null && now - missedAt < 2 * SUSPICION_NANOS
                ? FastPath.SUSPECT
                : FastPath.MISS;
    }

    private boolean isValid(String password, String hash) {
        var digest = digest(password);
        var isValid = MessageDigest.isEqual(digest, verified.get(hash)) || matches(password, hash);
        if (isValid) {
            verified.put(hash, digest);
        }
        return isValid;
    }

    private <T> CompletableFuture<T> enqueue(
            Requester client, Supplier<T> task, ToLongFunction<T> pauseNanos) {
        return queue.acquire(client, 1)
                .thenCompose(permit ->
                        CompletableFuture.supplyAsync(task, thread)
                                .whenComplete((result, failure) ->
                                        permit.releaseAfter(
                                                failure == null
                                                        ? pauseNanos.applyAsLong(result)
                                                        : PAUSE_NANOS,
                                                timer)));
    }

    private boolean matches(String password, String hash) {
        if (isHash(hash)) {
            return OpenBSDBCrypt.checkPassword(hash, password.getBytes(UTF_8));
        }
        var argon2 = Argon2Hash.parse(hash);
        if (argon2 != null) {
            return argon2.matches(password);
        }
        var _ = newHash(password);
        return false;
    }

    private byte[] randomBytes(int count) {
        var bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }

    private byte[] digest(String password) {
        try {
            var mac = Mac.getInstance(DIGEST);
            mac.init(key);
            return mac.doFinal(password.getBytes(UTF_8));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JVM provides " + DIGEST, missing);
        }
    }

    /// How many networks have a password queued or are paused.
    public int budgetsInUse() {
        return queue.owners();
    }
}
