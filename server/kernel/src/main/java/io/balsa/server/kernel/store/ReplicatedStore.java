package io.balsa.server.kernel.store;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.StoreSpace.KeyStats;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.codec.CommandFormat.TraceContext;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.Execute;
import io.balsa.kv.store.command.Command.OnBehalfOf;
import io.balsa.kv.store.command.Command.RenewLeases;
import io.balsa.kv.store.command.CommandListener;
import io.balsa.kv.store.files.Pin;
import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.Quota;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.kv.store.model.StoreCounters;
import io.balsa.raft.Applied;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.managed.ManagedMember;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestDeadlines;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.request.RetryingRequest;
import io.balsa.server.kernel.request.RetryingRequest.Kind;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// This member's access to the replicated store. Every member accepts every request.
///
/// Methods that take a [CallerContext] execute requests that the pipeline has admitted. They check
/// the caller's permission again, against exactly the state that a read sees or a write is applied
/// to. The other methods are for the member's own use.
///
/// If there is no leader or the leader is lost, a request is retried as long as that cannot apply a
/// write twice. Futures fail with a [RequestFailure], including when the store rejects a request.
/// They may complete on the apply thread. Thread-safe; nothing here blocks.
///
/// A value that is not cached is read on one of the caller's workers, under a [Pin]. The pin of a
/// large result passes to the [StoreResult]. [ClientWrite] has the steps of a write.
public final class ReplicatedStore {
    private static final long BUMP_POLL_NANOS = MILLISECONDS.toNanos(50);

    /// Each command is encoded for one proposal, so its memory need not be copied.
    /// [RetryingRequest] waits for a leader, within the client's deadline.
    private static final RequestOptions ONCE = RequestOptions.DEFAULT.failingFast();

    private static final RequestOptions UNCOPIED = ONCE.uncopied();

    private final ManagedMember<LazyResult> node;
    private final KvStore store;
    private final RequestDeadlines deadlines;
    private volatile Options options;
    private volatile WriteTracer tracer = WriteTracer.NOTHING;
    private final CatchUp catchUp;

    /// How requests are executed.
    ///
    /// @param limits of the work that one request may cause
    /// @param linearizable how clients' linearizable reads are served: by a quorum or by a lease
    /// @param quota this member's own, until it has been replicated
    public record Options(WorkLimits limits, Consistency linearizable, Quota quota) {}

    /// The store of a member that has just started.
    public ReplicatedStore(
            ManagedMember<LazyResult> node,
            KvStore store,
            RequestDeadlines deadlines,
            Options options) {
        this.node = node;
        this.store = store;
        this.deadlines = deadlines;
        this.options = options;
        this.catchUp = new CatchUp(this::readAfterBump);
    }

    // ---- For clients ----

    /// Executes an operation. Completes when it is durable on a quorum and applied locally.
    ///
    /// @param number makes the write idempotent, or null
    public CompletableFuture<StoreResult> write(
            CallerContext caller, Operation operation, @Nullable IdempotencyToken number) {
        if (number == null) {
            return new ClientWrite(
                            this,
                            caller,
                            new Execute(operation, null, options.limits),
                            Kind.WRITE,
                            false)
                    .run();
        }
        var command = new Execute(operation, number.serial(), options.limits);
        return new ClientWrite(
                        this, caller, command, Kind.DEDUPLICATED_WRITE, !number.isFirstAttempt())
                .run();
    }

    /// Like [#write], for a transaction that does no harm if it is applied a second time. It is
    /// retried when the leader is lost, so the response may be that of the second attempt.
    public CompletableFuture<StoreResult> writeIdempotent(CallerContext caller, Operation.Txn txn) {
        return new ClientWrite(
                        this,
                        caller,
                        new Execute(txn, null, options.limits),
                        Kind.DEDUPLICATED_WRITE,
                        false)
                .run();
    }

    /// Executes a command other than a key-value operation.
    public CompletableFuture<StoreResult> execute(CallerContext caller, Command command) {
        return new ClientWrite(this, caller, command, Kind.WRITE, false).run();
    }

    /// Executes a range query or a read-only transaction.
    public CompletableFuture<StoreResult> read(
            CallerContext caller, Operation query, Consistency consistency) {
        var reader =
                permitted(
                        caller,
                        PermissionCheck.toExecute(query),
                        replica -> replica.read(query, options.limits));
        var eventLoop = caller.eventLoop();
        var isQuick = query instanceof RangeQuery range && range.keys().isSingle();
        return read(caller, query, reader, consistency, isQuick ? eventLoop : null);
    }

    private CompletableFuture<StoreResult> read(
            CallerContext caller,
            Operation query,
            Function<KvStore, LazyResult> reader,
            Consistency consistency,
            @Nullable Executor direct) {
        return retry(
                () ->
                        unlessCancelled(
                                caller,
                                () -> readOnce(reader, forClient(consistency), ONCE, direct)),
                (outcome, response) -> {
                    if (outcome instanceof KvResult ready && !StoreResult.isLarge(ready)) {
                        store.counters().addRead(query, ready);
                        complete(response, now(), ready);
                    } else {
                        readOnWorker(caller, query, reader, response);
                    }
                },
                Kind.READ);
    }

    /// The view is taken only once a worker is free, so that queued reads do not pin old state.
    private void readOnWorker(
            CallerContext caller,
            Operation query,
            Function<KvStore, LazyResult> reader,
            CompletableFuture<StoreResult> response) {
        Callable<KvResult> read =
                () -> {
                    var result =
                            StoreResult.compute(
                                    caller.await(queryAsCluster(reader, Consistency.LOCAL)));
                    store.counters().addRead(query, result);
                    return result;
                };
        var _ =
                computePinned(caller, read)
                        .whenComplete((result, failure) -> {
                            if (failure != null) {
                                response.completeExceptionally(failure);
                            } else if (!response.complete(result)) { // It has timed out.
                                result.release();
                            }
                        });
    }

    /// Runs a read on one of the caller's workers.
    public CompletableFuture<StoreResult> computePinned(
            CallerContext caller, Callable<KvResult> read) {
        return caller.compute(() -> readPinned(read));
    }

    private StoreResult readPinned(Callable<KvResult> read) throws Exception {
        var pin = store.pin();
        try {
            var result = read.call();
            if (result instanceof Rejected(_, var problem)) {
                throw RequestFailure.of(problem);
            }
            return new StoreResult(now(), result).keepingIfLarge(pin);
        } catch (Exception | Error failure) {
            pin.close();
            throw failure;
        }
    }

    private Function<KvStore, LazyResult> permitted(
            CallerContext caller,
            PermissionCheck requirement,
            Function<KvStore, LazyResult> reader) {
        return replica -> {
            var problem = requirement.check(replica.authorization(), caller.principal());
            return problem == null
                    ? reader.apply(replica)
                    : new Rejected(replica.revision(), problem);
        };
    }

    /// The changes of a key since the last compaction: see [KvStore#history].
    public CompletableFuture<StoreResult> history(
            CallerContext caller, Bytes key, int changesMax, Consistency consistency) {
        var reader =
                permitted(
                        caller,
                        PermissionCheck.toRead(KeyRange.of(key)),
                        replica -> replica.history(key, changesMax));
        return read(caller, RangeQuery.of(KeyRange.of(key)), reader, consistency, null);
    }

    /// Reads the store with any function, if the caller meets `requirement` in the same state.
    ///
    /// @param reader runs on the apply thread, so it must be fast
    public <T> CompletableFuture<T> query(
            CallerContext caller,
            PermissionCheck requirement,
            Function<KvStore, T> reader,
            Consistency consistency) {
        Function<KvStore, T> guarded =
                replica -> {
                    var problem = requirement.check(replica.authorization(), caller.principal());
                    if (problem != null) {
                        throw new CompletionException(RequestFailure.of(problem));
                    }
                    return reader.apply(replica);
                };
        return unlessCancelled(caller, () -> queryAsCluster(guarded, forClient(consistency)));
    }

    /// Scans this member's latest key-values on a worker, from a point-in-time view.
    public <T> CompletableFuture<T> scan(
            CallerContext caller, PermissionCheck requirement, Function<OrderedKeyValues, T> scan) {
        return caller.compute(() -> {
            try (var _ = store.pin()) {
                return scan.apply(
                        caller.await(
                                query(
                                        caller,
                                        requirement,
                                        KvStore::frozenKeyValues,
                                        Consistency.LOCAL)));
            }
        });
    }

    /// Keeps the values that `request` finds readable until it completes.
    public <T> CompletableFuture<T> pinned(Supplier<CompletableFuture<T>> request) {
        var pin = store.pin();
        return completedFuture(request)
                .thenCompose(Supplier::get)
                .whenComplete((_, _) -> pin.close());
    }

    Pin pin() {
        return store.pin();
    }

    private Consistency forClient(Consistency wanted) {
        return wanted == Consistency.LINEARIZABLE ? options.linearizable : wanted;
    }

    private static <T> CompletableFuture<T> unlessCancelled(
            CallerContext caller, Supplier<CompletableFuture<T>> attempt) {
        return caller.isCancelled() ? failedFuture(RequestFailure.cancelled()) : attempt.get();
    }

    // ---- For the member itself ----

    /// Executes a command as the cluster principal.
    public CompletableFuture<StoreResult> executeAsCluster(Command command) {
        var bytes = CommandFormat.encode(new OnBehalfOf(Principal.CLUSTER, command));
        // Lease renewals are idempotent.
        var kind = command instanceof RenewLeases ? Kind.DEDUPLICATED_WRITE : Kind.WRITE;
        return retry(
                () -> propose(bytes),
                (applied, response) -> complete(response, applied.id(), applied.result().result()),
                kind);
    }

    /// Executes a command that is only valid under the leader of `term`. It is not retried.
    public CompletableFuture<StoreResult> executeInTerm(Command command, long term) {
        return node.propose(CommandFormat.encode(command), UNCOPIED.inTerm(term))
                .thenApply(done -> new StoreResult(done.id(), done.result().result()));
    }

    /// Reads the store with any function, without checking permissions.
    ///
    /// @param reader runs on the apply thread, so it must be fast
    public <T> CompletableFuture<T> queryAsCluster(
            Function<KvStore, T> reader, Consistency consistency) {
        return this.<T, T>retry(
                () -> readOnce(reader, consistency, ONCE, null),
                (result, response) -> response.complete(result),
                Kind.READ);
    }

    /// Frees the memory of compacted revisions, in steps short enough not to delay other requests.
    public CompletableFuture<Boolean> freeCompacted() {
        return queryAsCluster(KvStore::freeSome, Consistency.LOCAL)
                .thenComposeAsync(
                        isMore -> isMore ? freeCompacted() : completedFuture(true),
                        task -> deadlines.later(task, 0));
    }

    // ---- State ----

    /// Whether this member has caught up with its cluster at least once since startup. Until then,
    /// its data and users may be arbitrarily stale.
    public boolean hasCaughtUp() {
        return catchUp.isDone();
    }

    /// Changes these [Options] for later requests. A command carries its limits, so all members
    /// still apply it alike.
    public void reload(WorkLimits limits, Quota quota) {
        var before = options;
        options = new Options(limits, before.linearizable, quota);
    }

    /// Completes when this member has applied everything that was committed before this call.
    public CompletableFuture<?> catchUp() {
        return catchUp.await();
    }

    private CompletableFuture<Boolean> readAfterBump() {
        Executor later = task -> deadlines.later(task, BUMP_POLL_NANOS);
        return queryAsCluster(KvStore::needsBump, Consistency.LINEARIZABLE)
                .thenCompose(needsBump ->
                        needsBump
                                ? completedFuture(true)
                                        .thenComposeAsync(_ -> readAfterBump(), later)
                                : completedFuture(true));
    }

    /// Checks once whether a linearizable read can be served now.
    public CompletableFuture<Void> confirm(Duration timeout) {
        return readOnce(
                        KvStore::needsBump,
                        Consistency.LINEARIZABLE,
                        ONCE.withTimeout(timeout),
                        null)
                .thenAccept(needsBump -> {
                    if (needsBump) {
                        throw new CompletionException(
                                RequestFailure.rejected(
                                        Reason.NO_LEADER,
                                        "the restored cluster has not chosen its"
                                                + " first revision yet"));
                    }
                    catchUp.onCurrent();
                });
    }

    /// Checks once whether the apply thread serves a read.
    public CompletableFuture<?> confirmLocally() {
        return readOnce(KvStore::revision, Consistency.LOCAL, ONCE, null);
    }

    /// See [RequestDeadlines#refusal].
    public @Nullable RequestFailure refusal() {
        return deadlines.refusal();
    }

    /// An upper bound of the heap that the replicated state takes.
    public long stateHeapBytes() {
        return store.space().recentIndexBytes();
    }

    /// What this member's store has executed since startup.
    public StoreCounters counters() {
        return store.counters();
    }

    /// The requests that wait for the Raft node.
    public int requestsInFlight() {
        return deadlines.inFlight();
    }

    /// How the requests of this member have fared since startup.
    public RequestDeadlines.Statistics requestStatistics() {
        return deadlines.statistics();
    }

    /// See [KvStore#listenToCommands].
    public void listenToCommands(CommandListener listener) {
        store.listenToCommands(listener);
    }

    /// Traces the writes from now on.
    public void traceWith(WriteTracer other) {
        tracer = other;
    }

    public WriteTracer tracer() {
        return tracer;
    }

    /// The users and roles that this member has applied.
    public AuthState auth() {
        return store.auth();
    }

    /// The cluster version that this member has applied.
    public int version() {
        return store.version();
    }

    /// The members whose state has diverged from this one's. It should always be empty.
    public SortedSet<MemberId> divergedFrom() {
        return node.divergedFrom();
    }

    /// See [KvStore#isRestoring].
    public boolean isRestoring() {
        return store.isRestoring();
    }

    /// Whether the store has reached its quota, so that puts are rejected.
    public boolean isFull() {
        return store.space().isFull();
    }

    /// See [KvStore#isFrozen].
    public boolean isFrozen() {
        return store.isFrozen();
    }

    /// The number of open pins.
    public int pins() {
        return store.upkeep().statistics().pins();
    }

    /// Why the store [#isFull], or null.
    public @Nullable Problem noSpace() {
        return store.space().noSpace();
    }

    /// A member whose quota is reached, or null.
    public @Nullable MemberId fullMember() {
        return store.space().fullMember();
    }

    /// The replicated attributes of the members.
    public SortedMap<MemberId, MemberAttributes> members() {
        return store.members();
    }

    /// The replicated quotas.
    public SortedMap<MemberId, Quota> quotas() {
        return store.space().quotas();
    }

    /// The quota that fitted this member at startup.
    public Quota initialQuota() {
        return options.quota;
    }

    /// See [KvStore#isWaitingForValue].
    public boolean isWaitingForValue() {
        return store.isWaitingForValue();
    }

    /// Whether this member's copy of a value may be the last: it is alone, or has seen damage.
    boolean mayLackValues() {
        return state().membership().voters().size() == 1 || store.upkeep().isDamaged();
    }

    /// The quota that applies to the next writes, as far as this member knows.
    public Quota effectiveQuota() {
        var replicated = store.space().quota();
        return replicated.equals(Quota.NONE) ? options.quota : replicated;
    }

    /// The state of the cluster, as this member knows it.
    public RaftState state() {
        return node.state();
    }

    // ---- Attempts ----

    <R, A> CompletableFuture<A> retry(
            Supplier<CompletableFuture<R>> attempt,
            BiConsumer<R, CompletableFuture<A>> delivery,
            Kind kind) {
        return new RetryingRequest<>(deadlines, attempt, delivery, kind, this::explain).start();
    }

    private RequestFailure explain(RequestFailure failure) {
        return NotAMember.explain(failure, node.state().membershipStatus());
    }

    /// One attempt to append a command to the Raft log. Completes when this member has applied it.
    CompletableFuture<Applied<LazyResult>> propose(ByteBuffer command) {
        var tooLarge = LargestEntry.rejection(command.remaining(), quotas());
        return tooLarge == null
                ? ifMember(() -> node.propose(command, UNCOPIED))
                : failedFuture(tooLarge);
    }

    private <T> CompletableFuture<T> readOnce(
            Function<KvStore, T> reader,
            Consistency consistency,
            RequestOptions options,
            @Nullable Executor direct) {
        Supplier<CompletableFuture<T>> read =
                () -> node.read(consistency, () -> reader.apply(store), options, direct);
        return consistency == Consistency.LOCAL ? read.get() : ifMember(read);
    }

    /// Fails immediately if this member is not part of a cluster.
    private <T> CompletableFuture<T> ifMember(Supplier<CompletableFuture<T>> attempt) {
        var rejection = NotAMember.rejectionReason(node.state());
        return rejection == null
                ? attempt.get()
                : failedFuture(RequestFailure.dropped(Reason.NO_LEADER, rejection));
    }

    static void complete(CompletableFuture<StoreResult> response, EntryId at, KvResult result) {
        if (result instanceof Rejected rejected) {
            response.completeExceptionally(RequestFailure.of(rejected));
        } else {
            response.complete(new StoreResult(at, result));
        }
    }

    private EntryId now() {
        return new EntryId(node.state().term(), 0);
    }

    /// Identifies a write within a client session, so that it is applied exactly once however often
    /// it is retried.
    ///
    /// @param isFirstAttempt whether the client has never sent it before. This is not part of the
    ///   command
    public record IdempotencyToken(SessionSerial serial, boolean isFirstAttempt) {}

    /// Receives the outcome of each key-value request.
    @FunctionalInterface
    public interface RequestListener {
        /// The kinds of requests.
        enum Access {
            READ,
            /// A put or a transaction.
            WRITE,
            DELETE
        }

        /// Must be fast.
        ///
        /// @param succeeded false if the request failed or was rejected
        void onEnd(Access access, boolean succeeded);
    }

    /// Traces writes through the cluster.
    @FunctionalInterface
    public interface WriteTracer {
        /// Traces nothing, at no cost.
        WriteTracer NOTHING = () -> null;

        /// A write is about to be proposed. Returns null if it is not traced.
        @Nullable Write begin();

        /// An executor whose tasks belong to the trace of the request that this thread is serving.
        default Executor inCurrentTrace(Executor executor) {
            return executor;
        }

        /// A traced write.
        interface Write {
            /// The trace context that its command carries.
            TraceContext context();

            /// The write has completed.
            ///
            /// @param failure null if the command was applied
            void end(@Nullable Throwable failure);
        }
    }

    /// The figures of the store that only the apply thread can read.
    ///
    /// @param compactedRevision -1 before the first compaction
    public record StoreUsage(
            KeyStats keys,
            long historyBytes,
            long indexBytes,
            long revision,
            long compactedRevision) {
        public static final StoreUsage EMPTY = new StoreUsage(new KeyStats(0, 0, 0), 0, 0, 0, -1);

        public static StoreUsage of(KvStore store) {
            return new StoreUsage(
                    store.space().keyStats(),
                    store.space().historyBytes(),
                    store.space().indexBytes(),
                    store.revision(),
                    store.compactedRevision());
        }

        /// The size to which the quota applies.
        public long sizeBytes() {
            return keys.sizeBytes() + historyBytes;
        }
    }
}
