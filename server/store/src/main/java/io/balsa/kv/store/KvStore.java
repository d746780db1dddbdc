package io.balsa.kv.store;

import io.balsa.kv.store.auth.AuthChange;
import io.balsa.kv.store.auth.AuthEdit;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.AuthStateFormat;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.codec.CommandReader;
import io.balsa.kv.store.codec.MalformedCommandException;
import io.balsa.kv.store.command.Authorization;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.ChangeAuth;
import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.Compact;
import io.balsa.kv.store.command.Command.Execute;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.command.Command.OnBehalfOf;
import io.balsa.kv.store.command.Command.RaiseVersion;
import io.balsa.kv.store.command.Command.RejectPuts;
import io.balsa.kv.store.command.Command.RenewLeases;
import io.balsa.kv.store.command.Command.RevokeLease;
import io.balsa.kv.store.command.Command.SetQuota;
import io.balsa.kv.store.command.CommandRules;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.lease.LeaseClock;
import io.balsa.kv.store.lease.LeaseCommands;
import io.balsa.kv.store.lease.LeaseListener;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.AuthResult;
import io.balsa.kv.store.model.KvResult.CompactResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.SettingResult;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.SessionLimits;
import io.balsa.kv.store.model.StateHash;
import io.balsa.kv.store.model.WorkLimits;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.kv.store.mvcc.MvccStore;
import io.balsa.kv.store.mvcc.MvccStore.Revisions;
import io.balsa.kv.store.mvcc.StateChecksum;
import io.balsa.kv.store.session.Sessions;
import io.balsa.kv.store.snapshot.FullState;
import io.balsa.kv.store.snapshot.StateDelta;
import io.balsa.kv.store.snapshot.StateHeader;
import io.balsa.kv.store.snapshot.StateMerger;
import io.balsa.kv.store.snapshot.StateRestoration;
import io.balsa.kv.store.storage.MemoryStore;
import io.balsa.kv.store.storage.OrderedKeyValues;
import io.balsa.kv.store.storage.OrderedStore;
import io.balsa.kv.store.txn.QueryExecution;
import io.balsa.kv.store.txn.WriteCheck;
import io.balsa.kv.store.txn.WriteExecution;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.node.SnapshotMerger;
import io.balsa.raft.node.StateDigest;
import io.balsa.raft.node.StateMachine;
import io.balsa.raft.node.StateView;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The replicated key-value store of one member.
///
/// Not thread-safe: use one thread at a time, for commands and reads.
public final class KvStore implements StateMachine<LazyResult> {
    /// The highest cluster version that this build supports. Increment it for any change to
    /// commands or snapshots that older builds could not apply identically, and use the change only
    /// once [#version] has reached the new number.
    public static final int VERSION = 1;

    /// The cluster version of a new store.
    public static final int FIRST_VERSION = 1;

    /// The revision of an empty store. The first write creates the next one.
    public static final long FIRST_REVISION = MvccStore.FIRST_REVISION;

    /// The largest number of changes in one answer, so that other requests need not wait long.
    public static final int HISTORY_MAX = 1_000;

    /// The most keys that the ends of leases delete with one command, so that others need not wait
    /// long. Part of the format: must be the same on every member, forever.
    public static final int REVOKE_KEYS_MAX = 10_000;

    /// Part of the format: must be the same on every member, forever.
    private static final int SESSION_READ_WEIGHT = 8;

    /// Change this number whenever the same state gets another digest.
    private static final int DIGEST_FORMAT = 6;

    /// About what a pair takes in memory beside its key and value. Part of the format: must be the
    /// same on every member, forever.
    private static final long KEY_VALUE_BYTES = 130;

    private final MvccStore store;
    private final Sessions sessions;
    private final int supportedVersion;
    private final LeaseCommands leaseCommands;
    private volatile AuthState auth = AuthState.EMPTY;
    private long authDigest;
    private int version = FIRST_VERSION;
    private long quota;
    private boolean rejectsPuts;
    private volatile boolean isFull;

    public KvStore() {
        this(SessionLimits.DEFAULT);
    }

    /// @param sessionLimits must be the same on all members, forever
    public KvStore(SessionLimits sessionLimits) {
        this(sessionLimits, REVOKE_KEYS_MAX);
    }

    /// For tests: with another limit than [#REVOKE_KEYS_MAX].
    public KvStore(SessionLimits sessionLimits, int revokeKeysMax) {
        this(sessionLimits, revokeKeysMax, new MemoryStore(), VERSION);
    }

    /// Keeps the latest pairs in `latest`, which is empty and belongs to this store from now on.
    public KvStore(OrderedStore latest) {
        this(SessionLimits.DEFAULT, REVOKE_KEYS_MAX, latest, VERSION);
    }

    /// For tests of upgrades: a store that claims to support cluster versions up to `version`.
    public static KvStore supporting(int version) {
        return new KvStore(SessionLimits.DEFAULT, REVOKE_KEYS_MAX, new MemoryStore(), version);
    }

    private KvStore(
            SessionLimits sessionLimits,
            int revokeKeysMax,
            OrderedStore latest,
            int supportedVersion) {
        this.supportedVersion = supportedVersion;
        this.store = new MvccStore(latest);
        this.sessions = new Sessions(sessionLimits);
        this.leaseCommands = new LeaseCommands(store.leases(), store, revokeKeysMax);
    }

    /// Applies a command that [CommandFormat] encoded. Invalid bytes change nothing, and the answer
    /// says so.
    @Override
    public LazyResult apply(EntryId id, ByteBuffer command) {

        Command known;
        try {
            known = CommandReader.read(command);
        } catch (MalformedCommandException malformed) {
            return new Rejected(revision(), malformed.problem());
        }
        var wanted = known instanceof OnBehalfOf(_, var inner) ? inner : known;
        var principal = known instanceof OnBehalfOf(var named, _) ? named : Principal.ANONYMOUS;
        var problem = authorization().check(principal, wanted);
        // These two are checked as they are carried out, so that nothing is done twice.
        if (problem == null && !(wanted instanceof Execute || wanted instanceof ChangeAuth)) {
            problem = problem(principal, wanted);
        }
        if (problem != null) {
            return new Rejected(revision(), problem);
        }
        var outcome =
                switch (wanted) {
                    case Execute execute -> execute(sessionOwner(principal), execute);
                    case Compact(var revision) -> compact(revision);
                    case SetQuota(var bytes) -> setQuota(bytes);
                    case RejectPuts(var isRejecting) -> rejectPuts(isRejecting);
                    case RaiseVersion(var raised) -> raiseVersion(raised);
                    case GrantLease(var lease, var ttlMillis) ->
                            leaseCommands.grant(lease, ttlMillis, id.index());
                    case RevokeLease(var lease) -> leaseCommands.revoke(lease);
                    case RenewLeases(var leases) -> leaseCommands.renew(leases);
                    case CheckpointLeases(var leases) -> leaseCommands.checkpoint(leases);
                    case ChangeAuth(var change) -> changeAuth(change);
                    case OnBehalfOf _ -> throw new IllegalStateException("that is a problem");
                };

        compareWithQuota();
        return outcome;
    }

    /// What the present state has against a command, or null. Changes nothing, and does not look at
    /// permissions. A command that a session of `owner` answers has no problem.
    public @Nullable Problem problem(Principal principal, Command command) {
        return switch (command) {
            case Execute execute when !sessions.isNew(sessionOwner(principal), execute) -> null;
            case Execute execute when !hasCapacityFor(execute) -> Problem.STORE_FULL;
            case Execute execute -> execution(execute).problem(execute.operation());
            case Compact(var revision) when revision > revision() -> Problem.FUTURE_REVISION;
            case Compact(var revision) when revision <= compactedRevision() -> Problem.COMPACTED;
            case GrantLease _ when isFull -> Problem.STORE_FULL;
            case GrantLease(var id, _) when lease(id) != null -> Problem.LEASE_EXISTS;
            case RevokeLease(var id) when lease(id) == null -> Problem.LEASE_NOT_FOUND;

            case ChangeAuth(var change) -> new AuthEdit(auth).apply(change);
            case OnBehalfOf _ -> Problem.MALFORMED_COMMAND;
            case Compact _, GrantLease _, RevokeLease _, RejectPuts _ -> null;
            case SetQuota _, RaiseVersion _, RenewLeases _, CheckpointLeases _ -> null;
        };
    }

    /// See [WriteCheck#keysMax].
    public long keysMax(Execute command, long newKeys) {
        var check = new WriteCheck(store.now(), _ -> true, command.limits(), readWeight(command));
        return Math.min(
                check.keysMax(command.operation(), newKeys), command.limits().transactionKeysMax());
    }

    /// Like [#problem], for a transaction that looks at many keys, on a frozen view, for any
    /// thread. Cheap until it is called. It assumes that all leases exist.
    public Supplier<@Nullable Problem> deferredProblem(Execute command) {
        var check =
                new WriteCheck(store.freeze(), _ -> true, command.limits(), readWeight(command));
        return () -> check.problem(command.operation());
    }

    private LazyResult execute(String owner, Execute command) {
        return sessions.applyOnce(owner, command, revision(), () -> executeNew(command));
    }

    /// Sessions belong to a user by name. All anonymous clients are one owner.
    private static String sessionOwner(Principal principal) {
        return principal instanceof Principal.User(var name, _) ? name : "";
    }

    private LazyResult executeNew(Execute command) {
        var problem = CommandRules.problem(command.operation(), Integer.MAX_VALUE);
        if (problem != null || !hasCapacityFor(command)) {
            return new Rejected(revision(), problem != null ? problem : Problem.STORE_FULL);
        }
        var outcome = execution(command).run(command.operation());
        store.commit();
        return outcome;
    }

    private boolean hasCapacityFor(Execute command) {
        return !isFull || !command.operation().mayPut();
    }

    private WriteExecution execution(Execute command) {
        return new WriteExecution(store, command.limits(), readWeight(command));
    }

    /// The answer in a session is part of the state, so every member makes it, and pays for it.
    private static int readWeight(Execute command) {
        return command.sessionSerial() == null ? 1 : SESSION_READ_WEIGHT;
    }

    private KvResult compact(long revision) {
        store.compact(revision);
        return new CompactResult(revision());
    }

    private void compareWithQuota() {
        var isFullNow = rejectsPuts || (quota > 0 && sizeBytes() >= quota);
        if (isFullNow != isFull) {
            isFull = isFullNow;
        }
    }

    private KvResult setQuota(long bytes) {
        quota = bytes;
        return new SettingResult(revision());
    }

    private KvResult rejectPuts(boolean isRejecting) {
        rejectsPuts = isRejecting;
        return new SettingResult(revision());
    }

    /// @throws IllegalStateException if this program does not understand the version. Then it must
    ///   not go on: it would do something else than the others
    private KvResult raiseVersion(int raised) {
        if (raised > supportedVersion) {
            throw new IllegalStateException(
                    ("the group uses version %d of commands, and this program understands version"
                                    + " %d: install the version of Balsa that the others have")
                            .formatted(raised, supportedVersion));
        }
        version = Math.max(version, raised);
        return new SettingResult(revision());
    }

    private KvResult changeAuth(AuthChange change) {
        var edit = new AuthEdit(auth);
        var problem = edit.apply(change);
        if (problem != null) {
            return new Rejected(revision(), problem);
        }
        setAuth(edit.result());
        if (change instanceof AuthChange.DeleteUser(var name)) {
            sessions.retainUsers(owner -> !owner.equals(name));
        }
        return new AuthResult(revision());
    }

    private void setAuth(AuthState state) {
        auth = state;
        authDigest =
                state.revision() == AuthState.EMPTY.revision()
                        ? 0
                        : AuthStateFormat.checksum(state);
    }

    /// Cheap: the store copies shared parts only when it changes them.
    @Override
    public StateView view() {
        return new FullState(header(), store.freeze(), changes().freeze(), store.onView());
    }

    /// The changes since the last stored snapshot, or null if a full snapshot is needed.
    @Override
    public @Nullable StateView delta() {
        var changes = store.deltaChanges();
        return changes == null ? null : new StateDelta(header(), changes, store.onView());
    }

    private StateHeader header() {
        return new StateHeader(
                store.revisions(),
                version,
                rejectsPuts,
                quota,
                sessions.freeze(),
                store.leases().all(),
                auth);
    }

    @Override
    public SnapshotMerger merger() {
        return new StateMerger();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        // Watches must not see the new changes with the old permissions.
        var header =
                StateRestoration.restore(in, store, supportedVersion, last -> setAuth(last.auth()));
        version = header.clusterVersion();
        quota = header.quota();
        rejectsPuts = header.rejectsPuts();
        sessions.restore(header.sessions());
        store.onView().run();
        compareWithQuota();
    }

    /// Everything but the sessions, as it is now, for any thread. Cheap.
    public StoreContent content() {
        return new FrozenContent(store.freeze(), changes().freeze(), store.leases().all(), auth);
    }

    /// Replaces everything by `content`. No session is known afterwards, and there is no quota.
    public void restore(StoreContent content) throws IOException {
        version = FIRST_VERSION;
        quota = 0;
        rejectsPuts = false;
        var compacted = content.compactedRevision();
        sessions.restore(List.of());
        setAuth(content.auth());
        var revisions =
                new Revisions(
                        content.revision(), compacted, compacted < 0 ? compacted : compacted + 1);
        store.restore(revisions, content::keyValues, content::changes)
                .finish(revisions, content.leases());
        compareWithQuota();
    }

    /// The digest of the latest pairs, the revisions, the leases, the users and the answers that
    /// are kept for sessions.
    @Override
    public StateDigest stateDigest() {
        var written = StateHash.mix(store.latest().digest(), revision());
        written = StateHash.mix(written, store.compactedRevision());
        written = StateHash.mix(written, quota);
        written = StateHash.mix(written, store.leases().digest()) + authDigest;
        written = StateHash.mix(written, 2L * version + (rejectsPuts ? 1 : 0));
        return new StateDigest(DIGEST_FORMAT, StateHash.mix(written, sessions.digest()));
    }

    /// Answers a query on the latest or an earlier state. If the answer takes long, the caller
    /// creates it on another thread: see [LazyResult].
    ///
    /// @param query a range query, or a read-only transaction
    /// @throws IllegalArgumentException if `query` could write; then it must go through the log
    public LazyResult read(Operation query, WorkLimits limits) {
        if (!query.isReadOnly()) {
            throw new IllegalArgumentException("a command that writes must go through the log");
        }
        var problem = CommandRules.problem(query, Integer.MAX_VALUE);
        if (problem != null) {
            return new Rejected(revision(), problem);
        }
        if (QueryExecution.isQuick(query, store.now())) {
            return QueryExecution.run(query, store.now(), limits);
        }
        var now = store.freeze();
        return new LazyResult.Deferred(() -> QueryExecution.run(query, now, limits));
    }

    /// The answer to a query on the present state, computed now.
    public KvResult read(Operation query) {
        return read(query, WorkLimits.DEFAULT).result();
    }

    /// The latest key-values as they are now, for any thread. Cheap.
    public OrderedKeyValues frozenKeyValues() {
        return store.freeze().latest();
    }

    /// Passes the latest pairs of a range to `visitor` in order, for as long as it wants more.
    public void scan(KeyRange keys, OrderedKeyValues.Visitor visitor) {
        store.latest().scan(keys, visitor);
    }

    /// The changes of a key since the last compaction, the latest first: the pair after each
    /// change. A deletion has only the key and `modRevision`, and version 0.
    ///
    /// @param changesMax the largest number of changes, at most [#HISTORY_MAX]
    public KvResult history(Bytes key, int changesMax, WorkLimits limits) {
        return QueryExecution.history(store, key, changesMax, limits);
    }

    /// The users and roles. Any thread may ask.
    public AuthState auth() {
        return auth;
    }

    /// Who may do what, now.
    public Authorization authorization() {
        return new Authorization(auth, store.leases()::nextKey);
    }

    /// Reports all current leases to `listener`, and every later change.
    void listenToLeases(LeaseListener listener) {
        store.leases().listen(listener);
    }

    /// Creates a clock that tracks this store's leases, replacing any previous one. No command may
    /// be applied during the call.
    ///
    /// @param clock monotonic time in milliseconds
    public LeaseClock newLeaseClock(LongSupplier clock) {
        var leaseClock = new LeaseClock(clock);
        listenToLeases(leaseClock);
        return leaseClock;
    }

    /// The lease with this id, or null.
    public @Nullable Lease lease(long id) {
        return store.leases().get(id);
    }

    /// The next keys of a lease after a key, in order.
    public List<Bytes> leaseKeys(long id, Bytes after, int keysMax) {
        return store.leases().keys(id, after, keysMax);
    }

    /// The revision of the latest write.
    public long revision() {
        return store.revision();
    }

    /// The first revision that can be read.
    public long compactedRevision() {
        return store.compactedRevision();
    }

    /// Frees some memory of compacted revisions, within microseconds. Returns false when there is
    /// none left. Commands do this as well; this method is for times without commands.
    public boolean freeSome() {
        return store.freeSome();
    }

    /// About how much memory a compaction can free.
    public long historyBytes() {
        return store.historyBytes();
    }

    /// No pair that is not in the heap has more bytes. Any thread can ask.
    public long largestKeyValueOnDisk() {
        return store.latest().largestKeyValueOnDisk();
    }

    /// The changes of each revision. Any thread can read them.
    public KeyChangeLog changes() {
        return store.changes();
    }

    /// About how much memory the latest pairs take: equal on all members.
    public long sizeBytes() {
        var latest = store.latest();
        return latest.bytes() + latest.size() * KEY_VALUE_BYTES;
    }

    /// The most that [#sizeBytes] may be; 0 for no limit.
    public long quota() {
        return quota;
    }

    /// The version of commands and snapshots that all members understand; 0 until the leader has
    /// raised it ([Command.RaiseVersion]).
    public int version() {
        return version;
    }

    /// Does it refuse puts because somebody wanted that ([Command.RejectPuts])?
    public boolean rejectsPuts() {
        return rejectsPuts;
    }

    /// Has the store reached its quota, or does it refuse puts anyway? Then it refuses new leases,
    /// puts, and transactions with a put ([Problem#STORE_FULL]) until keys are deleted. All members
    /// decide the same, because the quota is in the log. Any thread can ask.
    public boolean isFull() {
        return isFull;
    }

    /// How much the store contains.
    public Extent extent() {
        return new Extent(store.latest().size(), store.latest().bytes(), sizeBytes());
    }

    /// How much the store contains in a range. Cheap, however much that is.
    public Extent extent(KeyRange keys) {
        var count = store.latest().count(keys);
        var bytes = store.latest().bytes(keys);
        return new Extent(count, bytes, bytes + count * KEY_VALUE_BYTES);
    }

    /// How much a store contains.
    ///
    /// @param bytes of all keys and values
    /// @param sizeBytes see [KvStore#sizeBytes]
    public record Extent(long keys, long bytes, long sizeBytes) {}

    /// A checksum of the whole state, sessions included. Equal on all members that have applied the
    /// same log. It reads everything, so use it only in tests and checks.
    public long digest() {
        var digest = StateChecksum.of(store);
        if (authDigest != 0) {
            digest.number(authDigest);
        }
        sessions.digest(digest);
        return digest.value();
    }
}
