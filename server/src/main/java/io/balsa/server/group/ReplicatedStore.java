package io.balsa.server.group;

import static io.balsa.raft.node.RequestOptions.DEFAULT;

import io.balsa.kv.store.Bytes;
import io.balsa.kv.store.Command;
import io.balsa.kv.store.Command.RenewLeases;
import io.balsa.kv.store.KeyRange;
import io.balsa.kv.store.KvResult;
import io.balsa.kv.store.KvResult.Rejected;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.LazyResult;
import io.balsa.kv.store.Operation;
import io.balsa.kv.store.Problem;
import io.balsa.kv.store.RangeQuery;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.Authorization;
import io.balsa.kv.store.command.CommandFormat;
import io.balsa.kv.store.command.RequestValidation;
import io.balsa.kv.store.command.SizeViolation;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.node.Applied;
import io.balsa.raft.node.Consistency;
import io.balsa.raft.node.RaftNode;
import io.balsa.raft.node.RaftState;
import io.balsa.raft.node.RequestOptions;
import io.balsa.server.group.RequestFailure.Outcome;
import io.balsa.server.group.RequestListener.Access;

import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// The replicated store for clients of this member. Every member accepts every request.
///
/// A request is checked first ([RequestValidation]), so an invalid one costs almost nothing. If
/// there is no leader, or the leader is lost, the request is repeated as long as no write can be
/// applied twice. Answers are futures that fail with a [RequestFailure]. Nothing here blocks.
public final class ReplicatedStore {
    /// Each command is encoded for one proposal, so its memory need not be copied.
    private static final RequestOptions ENCODED_FOR_IT = DEFAULT.uncopied();

    private final RaftNode<LazyResult> node;
    private final KvStore store;
    private final RequestValidation validation;
    private final Workers workers;
    private final RequestListener listener;
    private final Options options;
    private final UnaryOperator<RequestFailure> explanation;
    private final RestartedState restarted;

    /// The store of a member.
    public ReplicatedStore(
            Replica replica,
            RequestValidation validation,
            RequestListener listener,
            RequestDeadlines deadlines,
            DeletionLimit deletions) {
        this(
                replica,
                validation,
                listener,
                new Workers(deadlines, new LargeReads(deadlines.patienceNanos()), deletions),
                new Options(Consistency.LINEARIZABLE, WriteTracer.NOTHING, () -> Caller.MEMBER));
    }

    private ReplicatedStore(
            Replica replica,
            RequestValidation validation,
            RequestListener listener,
            Workers workers,
            Options options) {
        this.node = replica.node;
        this.store = replica.store;
        this.validation = validation;
        this.listener = listener;
        this.workers = workers;
        this.options = options;
        this.restarted = replica.restarted;
        this.explanation = failure -> NotAMember.explain(failure, node.state().membershipStatus());
    }

    /// The same store, with linearizable reads by lease, if the member is configured for that.
    public ReplicatedStore withLeaseReads() {
        return with(new Options(Consistency.LEASE, options.followed, options.caller));
    }

    /// The same store, with traced writes.
    public ReplicatedStore following(WriteTracer followed) {
        return with(new Options(options.strongest, followed, options.caller));
    }

    /// The same store for the services of a port. Every request needs the permission of the
    /// [Caller] on whose behalf it is made.
    public ReplicatedStore forCallers() {
        return with(new Options(options.strongest, options.followed, Caller.KEY::get));
    }

    /// The same store for everything that follows from the present request, at any time and on any
    /// thread.
    public ReplicatedStore ofThisCaller() {
        var caller = options.caller.get();
        return with(new Options(options.strongest, options.followed, () -> caller));
    }

    private ReplicatedStore with(Options other) {
        return new ReplicatedStore(
                new Replica(node, store, restarted), validation, listener, workers, other);
    }

    /// @param strongest the consistency for linearizable reads
    /// @param caller who needs the permission for a request
    private record Options(Consistency strongest, WriteTracer followed, Supplier<Caller> caller) {}

    /// Threads, timers and memory for requests.
    private record Workers(
            RequestDeadlines deadlines, LargeReads largeReads, DeletionLimit deletions) {}

    /// A member and its state machine.
    public record Replica(RaftNode<LazyResult> node, KvStore store, RestartedState restarted) {
        /// A member that has just started.
        public Replica(RaftNode<LazyResult> node, KvStore store) {
            this(node, store, new RestartedState(node.state()));
        }
    }

    /// Carries out a command. Completes when it is on the disks of a quorum and applied here.
    ///
    /// @param once makes the command safe to send again, or null
    public CompletableFuture<StoreAnswer> write(Operation command, @Nullable WriteNumber once) {
        var kind =
                once == null ? RetryingRequest.Kind.WRITE : RetryingRequest.Kind.DEDUPLICATED_WRITE;
        return write(command, once, kind);
    }

    /// The same for a transaction whose compares are false once it was carried out. It is sent
    /// again when a leader is lost, so the answer may be that of the second time.
    public CompletableFuture<StoreAnswer> writeRepeatedly(Operation.Txn command) {
        return write(command, null, RetryingRequest.Kind.DEDUPLICATED_WRITE);
    }

    private CompletableFuture<StoreAnswer> write(
            Operation command, @Nullable WriteNumber once, RetryingRequest.Kind kind) {
        var access = command instanceof Operation.DeleteRange ? Access.DELETE : Access.WRITE;
        return ended(access, command, tryToWrite(command, once, kind));
    }

    private CompletableFuture<StoreAnswer> tryToWrite(
            Operation command, @Nullable WriteNumber number, RetryingRequest.Kind kind) {
        var once = number == null ? null : number.serial();
        var own = store.auth().isEnabled() ? UserSessions.of(options.caller.get(), once) : once;
        var problem = validation.problem(command, once);
        if (problem.isPresent()) {
            return refused(problem.get(), () -> validation.sizeViolation(command, once));
        }
        var execute = new Command.Execute(command, own, validation.limits().work());
        var trace = options.followed.begin(); // While this thread knows the request.
        var isRepeated = number != null && !number.isFirstAttempt();
        var answer =
                ifPermitted(
                        execute,
                        named ->
                                ifPossible(
                                        execute,
                                        isRepeated,
                                        () -> propose(encode(named, trace), kind)));
        return trace == null ? answer : answer.whenComplete((_, failure) -> trace.end(failure));
    }

    private static ByteBuffer encode(Command command, WriteTracer.@Nullable Write trace) {
        var plain = CommandFormat.encode(command);
        return trace == null ? plain : CommandFormat.withTrace(plain, trace.context());
    }

    /// Calls `write` unless the store would refuse the command, or has no memory for it.
    private CompletableFuture<StoreAnswer> ifPossible(
            Command command, boolean isRepeated, Supplier<CompletableFuture<StoreAnswer>> write) {
        return new EarlyRefusal(this, command, isRepeated)
                .orElse(() -> workers.deletions.ifWithin(this, command, write));
    }

    /// Goes on with a command in the name of its caller. Nothing enters the log if he may not carry
    /// it out. All members check that again when they apply the command.
    private CompletableFuture<StoreAnswer> ifPermitted(
            Command command, Function<Command, CompletableFuture<StoreAnswer>> next) {
        if (!store.auth().isEnabled()) {
            return next.apply(command);
        }
        var permissions = permissions();
        var named = permissions.caller().command(command);
        if (permissions.certainlyInclude(command)) {
            return next.apply(named);
        }
        return latestObjection(all -> permissions.objection(all, command))
                .thenCompose(problem ->
                        problem.isPresent() ? rejected(problem.get()) : next.apply(named));
    }

    /// Completes if the caller has a permission, and fails otherwise.
    ///
    /// @param question what speaks against a user, or null. Is not asked while nobody needs
    ///   permissions
    public CompletableFuture<?> require(
            BiFunction<Authorization, @Nullable String, @Nullable Problem> question) {
        if (!store.auth().isEnabled()) {
            return CompletableFuture.completedFuture(true);
        }
        var permissions = permissions();
        return latestObjection(all -> permissions.objection(all, question))
                .thenCompose(problem ->
                        problem.isPresent()
                                ? CompletableFuture.failedFuture(RequestFailure.of(problem.get()))
                                : CompletableFuture.completedFuture(true));
    }

    private CompletableFuture<Optional<Problem>> latestObjection(
            Function<Authorization, @Nullable Problem> question) {
        return ask(
                replica -> Optional.ofNullable(question.apply(replica.authorization())),
                Consistency.LINEARIZABLE);
    }

    private CallerPermissions permissions() {
        return new CallerPermissions(store, options.caller.get());
    }

    /// The same, as far as this member knows, and at once. Returns what speaks against the caller,
    /// or null.
    public @Nullable Problem objection(
            BiFunction<Authorization, @Nullable String, @Nullable Problem> question) {
        return permissions().objection(question);
    }

    /// Tells why the caller may not read some keys, or null. It may be asked at any time from now
    /// on, on any thread.
    public Function<KeyRange, @Nullable Problem> readObjections() {
        return permissions()::readObjection;
    }

    /// The same for watches. It logs what it refuses.
    public Function<KeyRange, @Nullable Problem> watchObjections() {
        return permissions()::watchObjection;
    }

    /// The users and roles, as far as this member knows.
    public AuthState auth() {
        return store.auth();
    }

    /// Makes `revision` the first one that can be read.
    ///
    /// @param untilFree answer only once this member has the memory of the others back
    public CompletableFuture<StoreAnswer> compact(long revision, boolean untilFree) {
        var compacted = execute(new Command.Compact(revision));
        return reported(
                Access.WRITE,
                untilFree
                        ? compacted.thenCompose(answer -> freeMemory().thenApply(_ -> answer))
                        : compacted);
    }

    /// Gives back the memory of revisions that cannot be read any more. Step by step, so that
    /// nobody has to wait for it.
    private CompletableFuture<Boolean> freeMemory() {
        return node.read(Consistency.LOCAL, store::freeSome)
                .thenComposeAsync(
                        isMore -> isMore ? freeMemory() : CompletableFuture.completedFuture(true));
    }

    /// Carries out a command that depends on what the leader of `term` knows. It is tried once.
    public CompletableFuture<StoreAnswer> executeInTerm(Command command, long term) {
        Supplier<CompletableFuture<StoreAnswer>> write =
                () ->
                        node.propose(CommandFormat.encode(command), ENCODED_FOR_IT.inTerm(term))
                                .thenApply(
                                        done -> new StoreAnswer(done.id(), done.result().result()));
        return workers.deletions.ifWithin(this, command, write);
    }

    /// Carries out a command that is no operation of a client, such as those for leases.
    public CompletableFuture<StoreAnswer> execute(Command command) {
        // Renewing a lease twice is the same as once.
        var isRepeatable = command instanceof RenewLeases;
        var kind =
                isRepeatable ? RetryingRequest.Kind.DEDUPLICATED_WRITE : RetryingRequest.Kind.WRITE;
        return AuditLog.follow(
                isRepeatable ? Level.DEBUG : Level.INFO,
                options.caller,
                command,
                ifPermitted(
                        command,
                        named ->
                                ifPossible(
                                        command,
                                        false,
                                        () -> propose(CommandFormat.encode(named), kind))));
    }

    private CompletableFuture<StoreAnswer> propose(ByteBuffer bytes, RetryingRequest.Kind kind) {
        return new RetryingRequest<>(
                        workers.deadlines,
                        () -> unlessOutside(() -> node.propose(bytes, ENCODED_FOR_IT)),
                        this::deliver,
                        kind,
                        explanation)
                .start();
    }

    /// Passes a short answer on. Computes a long one now.
    private void deliver(Applied<LazyResult> applied, CompletableFuture<StoreAnswer> answer) {
        if (applied.result() instanceof KvResult ready) {
            answer.complete(new StoreAnswer(applied.id(), ready));
        } else {
            workers.largeReads.make(
                    () -> new StoreAnswer(applied.id(), applied.result().result()), true, answer);
        }
    }

    /// The message for a request that is too large contains the limit.
    private CompletableFuture<StoreAnswer> refused(
            Problem problem, Supplier<Optional<SizeViolation>> sizeViolation) {
        return problem == Problem.REQUEST_TOO_LARGE && sizeViolation.get().isPresent()
                ? CompletableFuture.failedFuture(
                        RequestFailure.tooLarge(problem, sizeViolation.get().get()))
                : rejected(problem);
    }

    /// Completes when this member has everything that was committed before it started, so that new
    /// watches do not see that as news.
    public CompletableFuture<?> upToDate() {
        return restarted.isOver(node.state())
                ? CompletableFuture.completedFuture(true)
                : ask(KvStore::revision, Consistency.LINEARIZABLE);
    }

    /// A member that has just started cannot know how old its data is. So it asks the group.
    private Consistency bounded(Consistency wanted) {
        return wanted == Consistency.LOCAL && !restarted.isOver(node.state())
                ? Consistency.LINEARIZABLE
                : wanted;
    }

    /// Reads from or writes to the store.
    ///
    /// @param query a range query, or a transaction that is read-only
    public CompletableFuture<StoreAnswer> read(Operation query, Consistency consistency) {
        return read(query, consistency, null);
    }

    /// The same. A single key in memory may be read on `reader`, which then has the answer at once.
    public CompletableFuture<StoreAnswer> read(
            Operation query, Consistency consistency, @Nullable Executor reader) {
        var isQuick =
                query instanceof RangeQuery range
                        && range.keys().isSingle()
                        && store.largestPairOnDisk() == 0;
        var how = reader != null && isQuick ? DEFAULT.readingOn(reader) : DEFAULT;
        return ended(Access.READ, query, tryToRead(query, consistency, how));
    }

    /// What became of a key since the store was compacted: see [KvStore#history].
    public CompletableFuture<StoreAnswer> history(
            Bytes key, int changesMax, Consistency consistency) {
        var query = RangeQuery.of(KeyRange.of(key));
        var problem = validation.problem(query);
        var limits = validation.limits().work();
        return ended(
                Access.READ,
                query,
                problem.isPresent()
                        ? rejected(problem.get())
                        : ask(
                                        permissions()
                                                .ifIncluded(
                                                        query,
                                                        replica ->
                                                                replica.history(
                                                                        key, changesMax, limits)),
                                        bounded(consistency))
                                .thenApply(result -> answer((KvResult) result)));
    }

    private CompletableFuture<StoreAnswer> tryToRead(
            Operation query, Consistency consistency, RequestOptions how) {
        var problem = validation.problem(query);
        if (problem.isPresent()) {
            return refused(problem.get(), () -> validation.sizeViolation(query));
        }
        var limits = validation.limits().work();
        return this.<LazyResult, StoreAnswer>ask(
                permissions().ifIncluded(query, replica -> replica.read(query, limits)),
                bounded(consistency),
                how,
                (outcome, answer) -> {
                    if (outcome instanceof KvResult ready) {
                        answer.complete(answer(ready));
                    } else {
                        workers.largeReads.make(() -> answer(readAgain(query)), false, answer);
                    }
                });
    }

    /// A long read sees the state at the time when it is computed, not when it came. So waiting
    /// reads keep no old state in memory.
    private KvResult readAgain(Operation query) {
        var limits = validation.limits().work();
        return node.read(Consistency.LOCAL, () -> store.read(query, limits)).join().result();
    }

    /// Counts and logs an operation when it is answered.
    private CompletableFuture<StoreAnswer> ended(
            Access access, Operation operation, CompletableFuture<StoreAnswer> answer) {
        var level = access == Access.READ ? Level.DEBUG : Level.INFO;
        return AuditLog.follow(level, options.caller, operation, reported(access, answer));
    }

    private CompletableFuture<StoreAnswer> reported(
            Access access, CompletableFuture<StoreAnswer> answer) {
        return answer.whenComplete((result, failure) ->
                listener.onEnd(access, failure == null && !(result.result() instanceof Rejected)));
    }

    /// Reads the store with any function, which must be fast, because everything else waits.
    public <T> CompletableFuture<T> ask(Function<KvStore, T> question, Consistency consistency) {
        return this.<T, T>ask(
                question, consistency, DEFAULT, (result, answer) -> answer.complete(result));
    }

    private <T, A> CompletableFuture<A> ask(
            Function<KvStore, T> question,
            Consistency consistency,
            RequestOptions how,
            BiConsumer<T, CompletableFuture<A>> delivery) {
        var promised = consistency == Consistency.LINEARIZABLE ? options.strongest : consistency;
        Supplier<CompletableFuture<T>> attempt =
                () -> node.read(promised, () -> question.apply(store), how);
        return new RetryingRequest<>(
                        workers.deadlines,
                        promised == Consistency.LOCAL ? attempt : () -> unlessOutside(attempt),
                        delivery,
                        RetryingRequest.Kind.READ,
                        explanation)
                .start();
    }

    /// Fails at once if this member belongs to no group.
    private <T> CompletableFuture<T> unlessOutside(Supplier<CompletableFuture<T>> attempt) {
        var obstacle = NotAMember.obstacle(node.state());
        return obstacle == null
                ? attempt.get()
                : CompletableFuture.failedFuture(
                        new RequestFailure(FailureCategory.NO_LEADER, obstacle, Outcome.NOT_DONE));
    }

    /// Checks once whether a linearizable read can be served now.
    public CompletableFuture<Void> confirm(Duration within) {
        var options = DEFAULT.within(within);
        return unlessOutside(() -> node.read(Consistency.LINEARIZABLE, () -> null, options))
                .thenRun(restarted::end);
    }

    /// The members whose state differs from this one's. That must never happen.
    public SortedSet<MemberId> divergedFrom() {
        return node.divergedFrom();
    }

    /// Has the store reached its quota, so that puts are refused?
    public boolean isFull() {
        return store.isFull();
    }

    /// The state of the group, as this member knows it.
    public RaftState state() {
        return node.state();
    }

    private CompletableFuture<StoreAnswer> rejected(Problem problem) {
        return CompletableFuture.completedFuture(answer(new Rejected(0, problem)));
    }

    StoreAnswer answer(KvResult result) {
        return new StoreAnswer(new EntryId(node.state().term(), 0), result);
    }
}
