package io.balsa.server.service.auth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.service.admission.FairQueue;
import io.balsa.server.service.admission.Requester;
import io.balsa.server.service.runtime.Scheduler;
import io.balsa.server.service.runtime.ServiceRuntime;

import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.jspecify.annotations.Nullable;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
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

/// Hashes and verifies passwords with Argon2id (RFC 9106). Thread-safe.
///
/// A hash takes tens of milliseconds and 7 MiB, which is what slows down guessing. A single thread
/// computes the hashes. Client networks share it round-robin, and a network that sends a wrong
/// password is paused.
///
/// Many clients log in again for every stream, and must not queue behind a brute-force attack. So
/// verified passwords are cached and accepted immediately. But that fast path would also tell an
/// attacker immediately that a guess is wrong, whatever happens to the request afterwards. Each
/// miss therefore disables the fast path for that user name for a while. Attempts during that time
/// wait in a separate queue with a longer pause, and do not delay other users of their network.
public final class Passwords {
    /// The pause of a network after a wrong password.
    private static final long PAUSE_NANOS = MILLISECONDS.toNanos(200);

    /// How long a miss disables the fast path, and the pause after a wrong password during that
    /// time.
    static final long SUSPICION_NANOS = SECONDS.toNanos(2);

    /// Longer passwords are not digested on the caller's thread.
    private static final int FAST_PATH_CHARACTERS_MAX = 1_024;

    private static final int SPARE_BLOCKS = 8;

    private static final int HASH_BYTES = 32;
    private static final int SALT_BYTES = 16;
    private static final String DIGEST = "HmacSHA256";

    /// The size of the LRU cache of verified passwords.
    private static final int KNOWN_MAX = 10_000;

    /// The prefix of etcd's bcrypt hashes.
    private static final String BCRYPT = "$2";

    /// A hash records its parameters: variant, version, memory in KiB, iterations, parallelism,
    /// salt and hash. So the [Cost] can change.
    private static final Pattern HASH =
            Pattern.compile(
                    "\\$argon2id\\$v=19\\$m=([1-9]\\d{0,8}),t=([1-9]\\d{0,8}),p=1"
                            + "\\$([+/A-Za-z0-9]{22})\\$([+/A-Za-z0-9]{43})");

    private final RandomGenerator random;
    private final Cost cost;

    /// The HMAC key for cached passwords. Neither it nor the digests leave this process.
    private final SecretKeySpec key;

    /// Argon2's working memory, reused while its thread lives. Garbage of that size would keep the
    /// collector busy.
    private final ThreadLocal<Argon2BytesGenerator.BlockPool> memory;

    /// The digests of verified passwords, by password hash.
    private final Map<String, byte[]> verified = Collections.synchronizedMap(recentlyUsed());

    /// When the fast path last missed, by the hash code of the user name, which may be long.
    /// Guarded by this.
    private final Map<Integer, Long> misses = recentlyUsed();

    private final Executor thread;
    private final FairQueue queue;
    private final Scheduler timer;

    /// Argon2's parameters for new hashes.
    public record Cost(int memoryKib, int iterations) {
        /// Of the five equally strong settings in OWASP's Password Storage Cheat Sheet, the one
        /// with the least memory.
        public static final Cost DEFAULT = new Cost(7 << 10, 5);
    }

    /// @param waitingMax how many passwords a network may have queued
    /// @param timeoutNanos how long a password may be queued
    public Passwords(ServiceRuntime runtime, Cost cost, int waitingMax, long timeoutNanos) {
        this.random = runtime.random();
        this.cost = cost;
        this.key = new SecretKeySpec(randomBytes(HASH_BYTES), DIGEST);
        this.memory =
                ThreadLocal.withInitial(() ->
                        new Argon2BytesGenerator.FixedBlockPool(cost.memoryKib + SPARE_BLOCKS));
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

    /// Whether `text` is a hash as etcd or Balsa creates them. An Argon2 hash must not exceed the
    /// default cost, because every login would take that much memory.
    public static boolean isHash(String text) {
        var parts = HASH.matcher(text);
        return parts.matches()
                ? Integer.parseInt(parts.group(1)) <= Cost.DEFAULT.memoryKib
                        && Integer.parseInt(parts.group(2)) <= Cost.DEFAULT.iterations
                : text.matches("\\$2[aby]\\$\\d\\d\\$[./A-Za-z0-9]{53}");
    }

    /// The hash of a new password.
    public CompletableFuture<String> hash(Requester client, String password) {
        return enqueue(client, () -> newHash(password), _ -> 0);
    }

    private String newHash(String password) {
        var salt = randomBytes(SALT_BYTES);
        var hash = argon2(password, salt, cost.memoryKib, cost.iterations);
        var text = Base64.getEncoder().withoutPadding();
        return "$argon2id$v=19$m=%d,t=%d,p=1$%s$%s"
                .formatted(
                        cost.memoryKib,
                        cost.iterations,
                        text.encodeToString(salt),
                        text.encodeToString(hash));
    }

    /// Verifies a password. Fails with a [io.balsa.server.service.request.RequestFailure] if the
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
        if (hash.startsWith(BCRYPT)) {
            return OpenBSDBCrypt.checkPassword(hash, password.toCharArray());
        }
        var parts = HASH.matcher(hash);
        if (!parts.matches()) {
            var _ = argon2(password, new byte[SALT_BYTES], cost.memoryKib, cost.iterations);
            return false;
        }
        var found =
                argon2(
                        password,
                        Base64.getDecoder().decode(parts.group(3)),
                        Integer.parseInt(parts.group(1)),
                        Integer.parseInt(parts.group(2)));
        return MessageDigest.isEqual(found, Base64.getDecoder().decode(parts.group(4)));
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

    private byte[] argon2(String password, byte[] salt, int memoryKib, int iterations) {
        var generator = new Argon2BytesGenerator();
        generator.init(
                new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                        .withSalt(salt)
                        .withMemoryAsKB(memoryKib)
                        .withIterations(iterations)
                        .withParallelism(1)
                        .withBlockPool(memory.get())
                        .build());
        var hash = new byte[HASH_BYTES];
        generator.generateBytes(password.getBytes(UTF_8), hash);
        return hash;
    }

    /// How many networks have a password queued or are paused.
    public int budgetsInUse() {
        return queue.owners();
    }
}
