package io.balsa.server.kernel.lifecycle;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.base.text.PrintableText;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Runs a member's life, as one [Attempt] after the other. An attempt asks the [LifecycleRules] for
/// the next step, takes it on a [Platform], and asks again, also while the member runs. The command
/// line, an embedded member and the simulator all start a member through a supervisor.
///
/// **Threads.** Its steps run one at a time, and block on the disk, so its scheduler must be its
/// own. [#serve] never blocks.
///
/// **Crashes.** It stores nothing about its progress. A step that a crash interrupts is decided
/// again.
public final class Supervisor {

    private final Platform platform;
    private final Steps steps;
    private final CompletableFuture<Exception> end = new CompletableFuture<>();
    private final Queue<JoinResponse> callers = new ConcurrentLinkedQueue<>();

    /// Null between two attempts.
    private volatile @Nullable Attempt attempt;

    /// The member must not start, or go on. The message says what to do.
    public static final class Refusal extends IOException {
        private static final long serialVersionUID = 1;

        Refusal(String reason) {
            super(PrintableText.of(reason));
        }
    }

    public Supervisor(Platform platform, Scheduler clock) {
        this.platform = platform;
        this.steps = new Steps(platform, clock, end, this::closeStores);
    }

    /// Takes the steps that need no other process on this thread, and the others on the scheduler.
    public void start() {
        steps.run(this::beginAttempt);
    }

    private void beginAttempt() throws Exception {
        var own = new Steps(steps);
        var next = new Attempt(platform, own, callers, afterStop -> restart(own, afterStop));
        attempt = next;
        next.begin();
    }

    private void restart(Steps ofAttempt, Steps.Step afterStop) {
        ofAttempt.finish();
        attempt = null;
        steps.runWhen(
                platform.stop(),
                () -> {
                    afterStop.run();
                    beginAttempt();
                });
    }

    private void closeStores() {
        var last = attempt;
        if (last != null) {
            last.closeStores();
        }
    }

    /// Completes with the cause if the member cannot start, or has been stopped permanently. The
    /// caller then releases the platform.
    public CompletableFuture<Exception> end() {
        return end.copy();
    }

    /// Takes no further step, after the current one. A running member keeps running.
    public void close() {
        steps.cancel(() -> {
            var last = attempt;
            if (last != null) {
                last.close();
            }
        });
    }

    /// Why the member has not started yet; empty if it is not waiting.
    public String reasonForWaiting() {
        var current = attempt;
        return current == null ? "" : current.reasonForWaiting();
    }

    /// The peer URLs of the member at `address`; empty if they are unknown. Those that the cluster
    /// has stored outrank the `listed` ones of the configuration. Thread-safe.
    public List<String> peerUrlsAt(Address address, List<String> listed) {
        var current = attempt;
        return current == null ? List.of() : current.peerUrlsAt(address, listed);
    }

    /// Serves a request on the peer port. Never fails: errors are a part of the response.
    ///
    /// @param caller its certificate and address, for the audit log
    public CompletableFuture<JoinResponse> serve(JoinRequest request, String caller) {
        if (request.hasCaller()
                && callers.size() < Attempt.DESCRIPTIONS_MAX
                && Survey.problem(request.getCaller()).isEmpty()) {
            callers.add(request.getCaller());
        }
        var current = attempt;
        var response = current == null ? null : current.responder().serve(request, caller);
        return response != null ? response : completedFuture(PeerResponder.error("it is starting"));
    }
}
