package io.balsa.server.features.debug;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.kv.store.model.Bytes;
import io.balsa.server.kernel.auth.Login;
import io.balsa.server.kernel.pipeline.AuditEvent;
import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/// Serves a member's [Diagnostics], to one caller at a time. Thread-safe.
///
/// It needs no quorum, and has its own thread, so it also works while the member's other threads
/// are stuck.
public final class DebugRequests {
    /// The longest profile.
    public static final Duration PROFILE_MAX = Duration.ofMinutes(1);

    /// The total size of the files. Any that do not fit are left out.
    public static final int BYTES_MAX = 8 << 20;

    private final Diagnostics diagnostics;
    private final Login login;
    private final ServiceRuntime runtime;
    private final Executor thread;
    private final AtomicBoolean isBusy = new AtomicBoolean();

    public DebugRequests(Diagnostics diagnostics, Login login, ServiceRuntime runtime) {
        this.diagnostics = diagnostics;
        this.login = login;
        this.runtime = runtime;
        this.thread = runtime.pool("debug-", 1);
    }

    /// The files by name.
    ///
    /// @param profile zero for none
    public Request<Map<String, byte[]>> collect(Duration profile) {
        return Request.of(call -> collect(call, profile));
    }

    /// Like [#collect(Duration)], for a user that this member knows to have the role `root`. The
    /// result is empty for a wrong password and for any other user.
    public Request<Optional<Map<String, byte[]>>> collectAs(
            String user, String password, Duration profile) {
        if (user.isEmpty()) {
            return Request.invalid(RequestFailure.invalid("the request needs a user"));
        }
        return Request.of(call -> collectAs(call, user, password, profile))
                .loggedAs(AuditEvent.change("collect diagnostics as", Bytes.of(user)));
    }

    private CompletableFuture<Optional<Map<String, byte[]>>> collectAs(
            Call call, String name, String password, Duration profile) throws RequestFailure {
        var users = login.store().auth();
        if (!users.isEnabled()) {
            throw RequestFailure.rejected(Reason.CONFLICT, "authentication is disabled");
        }
        var user = users.users().get(name);
        var hash = user == null ? "" : user.passwordHash();
        return login.passwords()
                .check(call.networkRequester(), name, password, hash)
                .thenCompose(isValid ->
                        isValid && users.isRoot(name)
                                ? collect(call, profile).thenApply(Optional::of)
                                : completedFuture(Optional.empty()));
    }

    private CompletableFuture<Map<String, byte[]>> collect(Call call, Duration profile) {
        if (profile.compareTo(PROFILE_MAX) > 0) {
            return CompletableFuture.failedFuture(
                    RequestFailure.invalid(
                            "a profile may take at most %d s".formatted(PROFILE_MAX.toSeconds())));
        }
        if (!isBusy.compareAndSet(false, true)) {
            return CompletableFuture.failedFuture(
                    RequestFailure.rejected(
                            Reason.OVERLOADED,
                            "this member is already collecting diagnostics: retry later"));
        }
        Runnable period = profile.isZero() ? null : () -> await(call, profile);
        return CompletableFuture.supplyAsync(() -> bounded(diagnostics.collect(period)), thread)
                .whenComplete((_, _) -> isBusy.set(false));
    }

    /// Ends early if the caller leaves.
    private void await(Call call, Duration profile) {
        var end = new CompletableFuture<Boolean>();
        call.onCancel(() -> end.complete(true));
        runtime.await(runtime.scheduler().completeOnTimeout(end, true, profile.toNanos()));
    }

    /// Prefers small files.
    private static Map<String, byte[]> bounded(Map<String, byte[]> files) {
        var kept = new TreeMap<>(files);
        var bySize = Map.Entry.<String, byte[]>comparingByValue((a, b) -> a.length - b.length);
        var bytes = 0L;
        for (var file : files.entrySet().stream().sorted(bySize).toList()) {
            bytes += file.getValue().length;
            if (bytes > BYTES_MAX) {
                kept.remove(file.getKey());
                kept.put(file.getKey() + ".too-large", new byte[0]);
            }
        }
        return kept;
    }

    /// Describes a running member in files, without its secrets and stored values.
    @FunctionalInterface
    public interface Diagnostics {
        /// For a member that does not own its process.
        Diagnostics NONE = _ -> Map.of();

        /// The files by name. May block.
        ///
        /// @param profilePeriod blocks for as long as the profile should run; null for no profile
        Map<String, byte[]> collect(@Nullable Runnable profilePeriod);
    }
}
