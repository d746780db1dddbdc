package io.balsa.server.service.pipeline;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.kv.store.command.Authorization;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Problem;
import io.balsa.server.service.admission.Budgets;
import io.balsa.server.service.admission.FairQueue;
import io.balsa.server.service.request.FailureCauses;
import io.balsa.server.service.request.RequestFailure;
import io.balsa.server.service.store.ReplicatedStore;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/// The way of every request of every API: authenticate, validate, authorize, admit, execute, audit.
///
/// An API only translates. It opens a [Call], which authenticates the client, and passes each
/// message to [#serve] with a function that decodes it into a [Request]. The request's action is
/// the only code of an API that has an effect, and only this class runs it.
///
/// **Invariants**
///
/// - No action runs unless the row of its endpoint in [Endpoints] and its own requirement permit
///   the caller.
/// - Nothing is decided on the users of a member that has not caught up since it started. The
///   request waits for that, or fails.
/// - A change is decided on state at least as new as the request. For a command, every member
///   decides again when it applies it. For anything else, such as a change of the membership, this
///   member catches up first ([Endpoint.Freshness#LATEST]). A read is decided again on the state
///   that it reads.
/// - A refusal is confirmed with the leader if there is one, because the permission may be newer
///   than this member's state.
/// - A request waits only behind requests of the same owner and kind of work ([Budgets]). One that
///   is cancelled or times out while it waits is dropped.
///
/// **Threads.** A request that waits for nothing passes all stages on the event loop of its
/// connection, without a hand-over. After a wait it returns there. Expensive decoding and encoding
/// run on a worker. The result may complete on the apply thread.
///
/// **Crashes.** Nothing here is durable. A client that gets no response must assume that a write
/// may have been applied, and the audit log has no line for it.
public final class Pipeline {
    private static final Executor VIRTUAL_THREADS = Thread::startVirtualThread;

    private final AccessControl access;
    private final ReplicatedStore store;
    private final Budgets budgets;

    private final AuditLog audit = new AuditLog();

    public Pipeline(AccessControl access, Budgets budgets) {
        this.access = access;
        this.store = access.store();
        this.budgets = budgets;
    }

    /// Decodes and validates a message. It has no other effect, because the caller is not
    /// authorized yet.
    @FunctionalInterface
    public interface Decoder<T> {
        /// The request in the message.
        ///
        /// @throws Exception if the message is invalid
        Request<T> decode() throws Exception;
    }

    /// Begins a call, and authenticates its client.
    public Call open(Endpoint endpoint, Call.Transport transport) {
        var executor =
                store.tracer()
                        .inCurrentTrace(requireNonNullElse(transport.eventLoop(), VIRTUAL_THREADS));
        return new Call(
                this, endpoint, transport, executor, access.identify(transport.credentials()));
    }

    /// Serves one request of a call. The future fails with a [RequestFailure], or with what the
    /// decoder or the action throws.
    ///
    /// @param isCheap can an event loop decode the message?
    public <T> CompletableFuture<T> serve(Call call, boolean isCheap, Decoder<T> decoder) {
        return validate(call, isCheap, decoder)
                .thenCompose(request -> {
                    var event =
                            request.event(); // A call that waits for long must not keep the rest.
                    return authorize(call, request)
                            .thenCompose(_ -> admit(call, request))
                            .thenCompose(permit -> execute(call, request, permit))
                            .whenComplete((_, failure) -> audit.record(call, event, failure));
                });
    }

    /// The stages for a step of a request that is authorized already.
    <T> CompletableFuture<T> run(Call call, Request<T> step) {
        return admit(call, step).thenCompose(permit -> execute(call, step, permit));
    }

    private <T> CompletableFuture<Request<T>> validate(
            Call call, boolean isCheap, Decoder<T> decoder) {
        return isCheap
                ? completedFuture(decode(decoder))
                : call.compute(() -> AuditLog.describeAhead(decode(decoder)))
                        .handleAsync(
                                (request, dropped) ->
                                        dropped == null ? request : Request.<T>invalid(dropped),
                                call.executor());
    }

    private static <T> Request<T> decode(Decoder<T> decoder) {
        try {
            return decoder.decode();
        } catch (Exception invalid) {
            return Request.invalid(invalid);
        }
    }

    private CompletableFuture<?> authorize(Call call, Request<?> request) {
        var endpoint = call.endpoint();
        if (endpoint.access() == Endpoint.Access.PUBLIC) {
            return completedFuture(null);
        }
        if (!access.canDecide(endpoint)) {
            return authorizeOnLatest(call, request, null);
        }
        var refusal = access.refusal(endpoint, call.identity(), request.requirement());
        if (refusal == null && endpoint.freshness() == Endpoint.Freshness.LOCAL) {
            return completedFuture(null);
        }
        return refusal != null && store.state().leader() == null
                ? failedFuture(refusal)
                : authorizeOnLatest(call, request, refusal);
    }

    /// @param localRefusal stands if the member cannot catch up
    private CompletableFuture<?> authorizeOnLatest(
            Call call, Request<?> request, @Nullable RequestFailure localRefusal) {
        return call.claimant()
                .cancellation()
                .interrupts(store.catchUp().copy())
                .handleAsync(
                        (_, failure) -> {
                            if (failure != null) {
                                throw new CompletionException(
                                        requireNonNullElse(
                                                localRefusal, FailureCauses.of(failure)));
                            }
                            call.reauthenticate();
                            var refusal =
                                    access.refusal(
                                            call.endpoint(),
                                            call.identity(),
                                            request.requirement());
                            if (refusal != null) {
                                throw new CompletionException(refusal);
                            }
                            return request;
                        },
                        call.executor());
    }

    private CompletableFuture<FairQueue.Permit> admit(Call call, Request<?> request) {
        var work = requireNonNullElse(request.work(), call.endpoint().work());
        var turn = budgets.admit(call.claimant(), work, request.units());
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
                (_, _) -> budgets.release(permit, audit.pauseNanos(call, event)));
    }

    /// A watch is authorized again before each of its responses.
    @Nullable Problem checkWatch(Call call, KeyRange keys) {
        var problem = Authorization.ignoringLeases(store.auth()).checkRead(call.principal(), keys);
        if (problem != null) {
            audit.record(call, AuditEvent.read("watch", keys), RequestFailure.of(problem));
        }
        return problem;
    }

    AccessControl access() {
        return access;
    }

    Budgets budgets() {
        return budgets;
    }
}
