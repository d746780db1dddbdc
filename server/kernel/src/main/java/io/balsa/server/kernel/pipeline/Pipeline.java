package io.balsa.server.kernel.pipeline;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.command.Authorization;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Problem;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.admission.AdmissionController;
import io.balsa.server.kernel.request.admission.FairQueue;
import io.balsa.server.kernel.request.admission.WorkClass;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.MemoryBudget;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;

/// The path of every request of every API: authenticate, validate, authorize, admit, execute,
/// audit.
///
/// An API only translates. It opens a [Call], which authenticates the client, and passes each
/// message to [#serve] with a function that decodes it into a [Request]. The request's action is
/// the only API code with side effects, and only this class runs it.
///
/// **Invariants**
///
/// - No action runs unless both its endpoint's row in [Endpoints] and the request's own requirement
///   permit the caller. Validation errors are reported only to an authorized caller.
/// - A member that has not caught up since startup may hold arbitrarily old users and roles, so it
///   authorizes nothing against them. The request waits for the catch-up, or fails.
/// - A change is authorized against state at least as new as the request. Every member authorizes a
///   command again when it applies it. For other changes, such as membership changes, this member
///   first catches up ([EndpointRules.Freshness#LATEST]). A read is authorized again against the
///   state that it reads.
/// - If there is a leader, a denial is confirmed with a linearizable read, because the permission
///   may have been granted after this member's state.
/// - A request queues only behind requests of the same owner and work class
///   ([AdmissionController]). If it is cancelled or times out while queued, it is dropped without
///   running.
/// - An admitted request holds its permit until its action completes, successfully or not.
/// - A request is decoded only once its client has been charged for the result.
/// - A read whose response has no memory waits for it, without a permit or a result, and is then
///   executed again. So a burst of large reads is slowed to the pace at which its client reads.
///
/// **Threads.** The pipeline is thread-safe and never blocks. A request that does not have to wait
/// runs all stages on its connection's event loop, without a thread hop; after a wait it resumes
/// there. In-process calls resume on a background thread instead. Expensive decoding and encoding
/// run on a worker. The result may complete on the apply thread, so whatever is chained to it must
/// be cheap.
///
/// **Crashes.** Nothing here is durable. A client that gets no response must assume that its write
/// may have been applied. The audit record is written on completion, so a crash can lose the record
/// of a write that was applied.
public final class Pipeline {
    /// See [EndpointRules.Freshness#RECENT].
    private static final long CATCH_UP_NANOS_MAX = SECONDS.toNanos(1);

    /// How long a request waits for memory.
    private static final long MEMORY_NANOS_MAX = SECONDS.toNanos(60);

    /// What a call is charged anyway covers this much of its decoded request.
    private static final long DECODED_BYTES_FREE = 2 << 10;

    private final ServiceRuntime runtime;

    private final AccessControl access;
    private final ReplicatedStore store;
    private final AdmissionController admission;

    private final AuditLog audit;

    public Pipeline(
            AccessControl access,
            AdmissionController admission,
            AuditSink sink,
            ServiceRuntime runtime) {
        this.runtime = runtime;
        this.audit = new AuditLog(sink, runtime.scheduler());
        this.access = access;
        this.store = access.store();
        this.admission = admission;
    }

    /// Decodes and validates a message. It must have no side effects, because the caller is not
    /// authorized yet.
    @FunctionalInterface
    public interface Decoder<T> {
        /// The request in the message.
        ///
        /// @throws Exception if the message is invalid
        Request<T> decode() throws Exception;
    }

    /// What is known of a message before it is decoded.
    public interface Message {
        /// Whether it is cheap enough to decode on an event loop.
        boolean isCheap();

        /// About how much memory it takes once it is decoded, in addition to its bytes. As
        /// expensive as decoding it.
        long decodedBytes();
    }

    /// Starts a call and authenticates its client.
    public Call open(EndpointRules endpoint, Call.Transport transport) {
        var executor =
                store.tracer()
                        .inCurrentTrace(
                                requireNonNullElse(transport.eventLoop(), runtime.background()));
        return new Call(
                this, endpoint, transport, executor, access.identify(transport.credentials()));
    }

    /// Serves one request of a call. The future fails with a [RequestFailure], or with whatever the
    /// decoder or the action throws.
    ///
    /// @param message what `decoder` decodes
    public <T> CompletableFuture<T> serve(Call call, Message message, Decoder<T> decoder) {
        var refusal = call.refusal();
        if (refusal != null) {
            return failedFuture(refusal);
        }
        var memory = new AtomicReference<@Nullable MemoryBudget>();
        return validate(call, message, decoder, memory)
                .thenCompose(request -> {
                    var event = request.event(); // A long call must not retain its whole request.
                    return authorize(call, request)
                            .thenCompose(_ -> {
                                if (call.endpoint().work() == WorkClass.WAITING) {
                                    settle(memory); // It says itself what it retains.
                                }
                                return run(call, request);
                            })
                            .whenComplete((_, failure) -> {
                                settle(memory);
                                audit.record(call, event, failure);
                            });
                });
    }

    private static void settle(AtomicReference<@Nullable MemoryBudget> memory) {
        var budget = memory.get();
        if (budget != null) {
            budget.settle();
        }
    }

    /// Runs an authorized request, or one step of it.
    <T> CompletableFuture<T> run(Call call, Request<T> step) {
        var result = admit(call, step).thenCompose(permit -> execute(call, step, permit));
        if (!step.isRead()) {
            return result;
        }
        return result.exceptionallyCompose(failure ->
                FailureCauses.of(failure) instanceof Postponed read
                        ? read.memory.thenComposeAsync(_ -> run(call, step), call.executor())
                        : failedFuture(failure));
    }

    /// Completes with false if the memory never comes, or not in time.
    CompletableFuture<Boolean> awaitMemory(Call call, CompletableFuture<Boolean> memory) {
        var inTime = runtime.scheduler().completeOnTimeout(memory.copy(), false, MEMORY_NANOS_MAX);
        return call.requester().cancellation().interrupts(inTime);
    }

    /// Ends an attempt to decode or to read, which is repeated once there is memory for its result.
    static final class Postponed extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final transient CompletableFuture<Boolean> memory;

        Postponed(CompletableFuture<Boolean> memory) {
            super(null, null, false, false);
            this.memory = memory;
        }
    }

    /// Never fails: a request that could not be decoded is [Request#invalid].
    ///
    /// @param memory gets the budget that pays for the decoded request, if it needs one
    private <T> CompletableFuture<Request<T>> validate(
            Call call,
            Message message,
            Decoder<T> decoder,
            AtomicReference<@Nullable MemoryBudget> memory) {
        try {
            if (message.isCheap()) {
                return completedFuture(decode(call, message, decoder, memory));
            }
        } catch (Postponed decoding) {
            return validateLater(call, message, decoder, memory, decoding);
        }
        return call.compute(() -> audit.describeAhead(decode(call, message, decoder, memory)))
                .thenApplyAsync(request -> request, call.executor())
                .exceptionallyComposeAsync(
                        failure ->
                                FailureCauses.of(failure) instanceof Postponed decoding
                                        ? validateLater(call, message, decoder, memory, decoding)
                                        : completedFuture(Request.invalid(failure)),
                        call.executor());
    }

    private <T> CompletableFuture<Request<T>> validateLater(
            Call call,
            Message message,
            Decoder<T> decoder,
            AtomicReference<@Nullable MemoryBudget> memory,
            Postponed decoding) {
        return awaitMemory(call, decoding.memory)
                .thenComposeAsync(
                        hasMemory ->
                                hasMemory
                                        ? validate(call, message, decoder, memory)
                                        : failedFuture(tooManyFields()),
                        call.executor())
                .exceptionally(Request::invalid);
    }

    private void prepay(Call call, long bytes, AtomicReference<@Nullable MemoryBudget> memory) {
        if (bytes > DECODED_BYTES_FREE && memory.get() == null) {
            memory.set(call.memory().budget(Account.DECODED));
        }
        var budget = memory.get();
        if (budget != null) {
            var paid = budget.prepay(Math.min(bytes, runtime.memory().decodedBytesMax()));
            if (!paid.getNow(false)) {
                throw new Postponed(paid);
            }
        }
    }

    private RequestFailure tooManyFields() {
        return RequestFailure.dropped(
                Reason.OVERLOADED,
                runtime.memory().exceededBy("the decoded requests") + ": send less at once");
    }

    /// @throws Postponed unless there is memory for the decoded request now
    private <T> Request<T> decode(
            Call call,
            Message message,
            Decoder<T> decoder,
            AtomicReference<@Nullable MemoryBudget> memory) {
        var bytes = message.decodedBytes();
        if (bytes > runtime.memory().bytesMax()) {
            var _ = runtime.memory().exceededBy("the fields of a single request");
            return Request.invalid(RequestFailure.of(Problem.REQUEST_TOO_LARGE));
        }
        prepay(call, bytes, memory);
        try {
            return decoder.decode();
        } catch (Exception invalid) {
            return Request.invalid(invalid);
        }
    }

    private CompletableFuture<?> authorize(Call call, Request<?> request) {
        var endpoint = call.endpoint();
        if (endpoint.access() == EndpointRules.Access.PUBLIC) {
            return completedFuture(null);
        }
        if (!access.canDecide(endpoint, call.identity())) {
            return authorizeOnLatest(call, request, null);
        }
        if (endpoint.freshness() == EndpointRules.Freshness.RECENT) {
            return authorizeOnRecent(call, request);
        }
        var rejection = access.rejection(endpoint, call.identity(), request.requirement());
        if (rejection == null && endpoint.freshness() == EndpointRules.Freshness.LOCAL) {
            return completedFuture(null);
        }
        return rejection != null && store.state().leader() == null
                ? failedFuture(rejection)
                : authorizeOnLatest(call, request, rejection);
    }

    private CompletableFuture<?> authorizeOnRecent(Call call, Request<?> request) {
        if (store.state().leader() == null || access.isAlwaysAdmin(call.identity())) {
            return completedFuture(null).thenRun(() -> checkAccess(call, request));
        }
        var attempt = store.catchUp().handle((_, _) -> true);
        return runtime.scheduler()
                .completeOnTimeout(attempt, true, CATCH_UP_NANOS_MAX)
                .thenRunAsync(() -> checkAccess(call, request), call.executor());
    }

    /// @param localRejection returned if the member cannot catch up
    private CompletableFuture<?> authorizeOnLatest(
            Call call, Request<?> request, @Nullable RequestFailure localRejection) {
        return call.requester()
                .cancellation()
                .interrupts(store.catchUp().copy())
                .handleAsync(
                        (_, failure) -> {
                            if (failure != null) {
                                throw new CompletionException(
                                        requireNonNullElse(
                                                localRejection, FailureCauses.of(failure)));
                            }
                            checkAccess(call, request);
                            return request;
                        },
                        call.executor());
    }

    /// Throws unless the caller is permitted by this member's current state.
    private void checkAccess(Call call, Request<?> request) {
        call.reauthenticate();
        var rejection = access.rejection(call.endpoint(), call.identity(), request.requirement());
        if (rejection != null) {
            throw new CompletionException(rejection);
        }
    }

    private CompletableFuture<FairQueue.Permit> admit(Call call, Request<?> request) {
        var work = requireNonNullElse(request.work(), call.endpoint().work());
        var turn = admission.admit(call.requester(), work, request.units());
        return turn.isDone() ? turn : turn.thenApplyAsync(permit -> permit, call.executor());
    }

    private <T> CompletableFuture<T> execute(
            Call call, Request<T> request, FairQueue.Permit permit) {
        CompletableFuture<T> result;
        try {
            result =
                    call.isCancelled()
                            ? failedFuture(RequestFailure.cancelled())
                            : request.action().execute(call);
        } catch (Exception | Error failure) {
            result = failedFuture(failure);
        }
        var event = request.event();
        return result.whenComplete(
                (_, _) -> admission.release(permit, audit.pauseNanos(call, event)));
    }

    /// A watch is authorized again before each of its responses.
    @Nullable Problem checkWatch(Call call, KeyRange keys) {
        var problem = Authorization.ignoringLeases(store.auth()).checkRead(call.principal(), keys);
        if (problem != null) {
            audit.record(call, AuditEvent.read("watch", keys), RequestFailure.of(problem));
        }
        return problem;
    }

    ServiceRuntime runtime() {
        return runtime;
    }

    public Endpoints endpoints() {
        return access.endpoints();
    }

    public AccessControl access() {
        return access;
    }

    public AdmissionController admission() {
        return admission;
    }
}
