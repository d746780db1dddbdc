package io.balsa.server.kernel.pipeline;

import static java.util.Objects.requireNonNullElse;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Problem;
import io.balsa.server.kernel.auth.Authenticator.Identity;
import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.kernel.request.CallerCredentials;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.RequestMemory;
import io.balsa.server.kernel.request.admission.Cancellation;
import io.balsa.server.kernel.request.admission.Requester;
import io.balsa.server.kernel.request.admission.WorkClass;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;

import org.jspecify.annotations.Nullable;

import java.net.SocketAddress;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// One call of an [EndpointRules] by a client: an RPC, which may be a stream of many requests, or
/// an HTTP request. It is all that an action knows about its caller. Thread-safe.
///
/// The client is authenticated once, when the call starts, so a stream outlives its token, as in
/// etcd. Its principal becomes invalid as soon as the user's password changes, however.
public final class Call implements CallerContext {
    private static final Object IN_PROCESS = new Object();

    /// What a call is charged anyway covers a smaller response.
    private static final int PREPAID_BYTES_MIN = 2 << 10;

    /// What a larger response needs in addition, for its call.
    private static final int CALL_BYTES = 8 << 10;

    private final Pipeline pipeline;
    private final EndpointRules endpoint;
    private final Transport transport;
    private final Executor executor;
    private final Cancellation cancellation = new Cancellation();

    /// Decided when the call begins, so that one that the port has accepted is served.
    private final @Nullable RequestFailure refusal;

    private volatile Identity identity;
    private volatile Requester requester;
    private volatile boolean mayWait = true;

    /// How a call arrived.
    ///
    /// @param eventLoop of its connection; null for an in-process client
    /// @param isBinary whether small responses are cheap enough to encode on the apply thread
    public record Transport(
            CallerCredentials credentials,
            RequestMemory memory,
            @Nullable Executor eventLoop,
            boolean isBinary) {}

    Call(
            Pipeline pipeline,
            EndpointRules endpoint,
            Transport transport,
            Executor executor,
            Identity identity) {
        this.pipeline = pipeline;
        this.endpoint = endpoint;
        this.transport = transport;
        this.executor = executor;
        this.identity = identity;
        this.requester = requesterOf(identity);
        this.refusal = endpoint.needsStore() ? pipeline.access().store().refusal() : null;
    }

    /// Health checks never have a user, and must not queue behind other anonymous clients.
    private Requester requesterOf(Identity client) {
        return endpoint.work() == WorkClass.PROBE
                ? networkRequester()
                : new Requester(
                        pipeline.access().owner(client, address()), connection(), cancellation);
    }

    /// Checks the credentials again after the member has caught up.
    void reauthenticate() {
        if (identity.token() == Identity.Token.INVALID
                || identity.token() == Identity.Token.UNVERIFIED) {
            identity = pipeline.access().identify(transport.credentials());
        }
        requester = requesterOf(identity);
    }

    @Override
    public Principal principal() {
        return identity.principal();
    }

    /// Whose budgets the call is charged to. Equal objects are the same owner.
    public Object owner() {
        return requester.owner();
    }

    /// Equal for all calls on one connection.
    public Object connection() {
        return requireNonNullElse(address(), IN_PROCESS);
    }

    /// The caller's identity in a queue that is shared fairly among networks, regardless of user.
    public Requester networkRequester() {
        return new Requester(Requester.network(address()), connection(), cancellation);
    }

    /// The caller's identity in a queue that is shared fairly among owners.
    public Requester requester() {
        return requester;
    }

    public RequestMemory memory() {
        return transport.memory();
    }

    @Override
    public @Nullable CompletableFuture<Boolean> prepayResponse(long bytes) {
        var budget =
                bytes < PREPAID_BYTES_MIN || !mayWait ? null : memory().budget(Account.RESPONSES);
        var paid = budget == null ? null : budget.prepay(memory().encodedBytes(bytes) + CALL_BYTES);
        return paid == null || paid.isDone()
                ? null
                : pipeline.awaitMemory(this, paid).thenApply(this::onWaitEnded);
    }

    /// Once a wait has failed, a response that has no memory is refused.
    private boolean onWaitEnded(boolean hasMemory) {
        mayWait = hasMemory;
        return hasMemory;
    }

    /// Runs short tasks: the event loop of the connection, if there is one.
    public Executor executor() {
        return executor;
    }

    @Override
    public ServiceRuntime runtime() {
        return pipeline.runtime();
    }

    @Override
    public @Nullable Executor eventLoop() {
        return transport.eventLoop();
    }

    /// Admits and executes one step of an already authorized request. The store checks the caller's
    /// permission for the step.
    public <T> CompletableFuture<T> run(Request<T> step) {
        return pipeline.run(this, step);
    }

    /// Why the caller may no longer watch these keys, or null if it may. Cheap. A denial is
    /// audited.
    public @Nullable Problem checkWatch(KeyRange keys) {
        return pipeline.checkWatch(this, keys);
    }

    @Override
    public <T> CompletableFuture<T> compute(Callable<T> task) {
        return pipeline.admission().compute(requester, task);
    }

    @Override
    public <T> CompletableFuture<T> encode(Callable<T> task) {
        // While the member has stepped aside, its workers may all be waiting for the disk.
        return endpoint.work() == WorkClass.MONITORING
                        && pipeline.access().store().refusal() != null
                ? completedFuture(task).thenComposeAsync(Call::attempt, runtime().background())
                : pipeline.admission().encode(requester, task);
    }

    @Override
    public <T> CompletableFuture<T> dryRun(long keys, Callable<T> task) {
        return pipeline.admission().dryRun(requester, keys, task);
    }

    <T> CompletableFuture<T> encodeSmall(Callable<T> encoding) {
        return transport.isBinary()
                ? attempt(encoding)
                : completedFuture(encoding).thenComposeAsync(Call::attempt, executor);
    }

    private static <T> CompletableFuture<T> attempt(Callable<T> task) {
        try {
            return completedFuture(task.call());
        } catch (Exception failure) {
            return failedFuture(failure);
        }
    }

    /// Marks the call as cancelled: the client has cancelled it or disconnected.
    public void cancel() {
        cancellation.cancel();
    }

    @Override
    public boolean isCancelled() {
        return cancellation.isCancelled();
    }

    /// Runs `listener` when the call is cancelled, or immediately if it already is.
    public void onCancel(Runnable listener) {
        cancellation.onCancel(listener);
    }

    /// The same caller, for cleaning up after the call was cancelled. It retains nothing that the
    /// client has sent.
    public Call detached() {
        var bare =
                new Transport(
                        new CallerCredentials(null, null, address()), _ -> true, eventLoop(), true);
        return new Call(pipeline, endpoint, bare, executor, identity);
    }

    EndpointRules endpoint() {
        return endpoint;
    }

    @Nullable RequestFailure refusal() {
        return refusal;
    }

    @Nullable String token() {
        return transport.credentials().token();
    }

    Identity identity() {
        return identity;
    }

    @Nullable SocketAddress address() {
        return transport.credentials().address();
    }
}
