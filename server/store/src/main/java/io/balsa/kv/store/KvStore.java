package io.balsa.kv.store;

import io.balsa.base.Disk;
import io.balsa.base.disk.MemoryDisk;
import io.balsa.kv.store.auth.AuthChange;
import io.balsa.kv.store.auth.AuthEdit;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.AuthStateFormat;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.codec.CommandReader;
import io.balsa.kv.store.codec.CommandReader.MalformedCommandException;
import io.balsa.kv.store.command.Authorization;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.BumpRevision;
import io.balsa.kv.store.command.Command.ChangeAuth;
import io.balsa.kv.store.command.Command.ChangeMember;
import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.Compact;
import io.balsa.kv.store.command.Command.Execute;
import io.balsa.kv.store.command.Command.ExtendTokens;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.command.Command.OnBehalfOf;
import io.balsa.kv.store.command.Command.RaiseVersion;
import io.balsa.kv.store.command.Command.RecordBackup;
import io.balsa.kv.store.command.Command.RejectPuts;
import io.balsa.kv.store.command.Command.RenewLeases;
import io.balsa.kv.store.command.Command.Replay;
import io.balsa.kv.store.command.Command.RevokeLease;
import io.balsa.kv.store.command.Command.SetQuota;
import io.balsa.kv.store.command.CommandListener;
import io.balsa.kv.store.command.CommandRules;
import io.balsa.kv.store.command.Features;
import io.balsa.kv.store.command.RevisionTimes;
import io.balsa.kv.store.files.Checkpoint;
import io.balsa.kv.store.files.Pin;
import io.balsa.kv.store.files.RevisionFiles;
import io.balsa.kv.store.files.Upkeep;
import io.balsa.kv.store.files.ValueCache;
import io.balsa.kv.store.index.OrderedKeyValues;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.lease.LeaseClock;
import io.balsa.kv.store.lease.LeaseCommands;
import io.balsa.kv.store.lease.LeaseTable.LeaseListener;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.AuthResult;
import io.balsa.kv.store.model.KvResult.CompactResult;
import io.balsa.kv.store.model.KvResult.Rejected;
import io.balsa.kv.store.model.KvResult.SettingResult;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.Quota;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.kv.store.model.StateHash;
import io.balsa.kv.store.model.StoreCounters;
import io.balsa.kv.store.model.ValueAddress;
import io.balsa.kv.store.model.ValueLoading;
import io.balsa.kv.store.mvcc.KeyChangeLog;
import io.balsa.kv.store.mvcc.MvccStore;
import io.balsa.kv.store.mvcc.MvccStore.Revisions;
import io.balsa.kv.store.mvcc.StateChecksum;
import io.balsa.kv.store.session.Sessions;
import io.balsa.kv.store.snapshot.IndexView;
import io.balsa.kv.store.snapshot.StateHeader;
import io.balsa.kv.store.snapshot.StateMerger;
import io.balsa.kv.store.snapshot.StateRestoration;
import io.balsa.kv.store.txn.QueryExecution;
import io.balsa.kv.store.txn.RebuiltResponse;
import io.balsa.kv.store.txn.ReplayExecution;
import io.balsa.kv.store.txn.WriteCheck;
import io.balsa.kv.store.txn.WriteExecution;
import io.balsa.raft.Digesting;
import io.balsa.raft.Incremental;
import io.balsa.raft.StateDigest;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.spi.StateFiles;
import io.balsa.raft.spi.StateFiles.StateUnavailableException;

import org.jspecify.annotations.Nullable;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One member's replica of the key-value store: the state machine that Raft applies commands to. It
/// combines the MVCC key space, leases, users and roles, client sessions, the quota and the cluster
/// version.
///
/// ## Invariants
///
/// - The state is a function of the log alone. Applying a command reads no clock and no random
///   numbers, and local settings never affect its outcome. Lease expiry, work limits and the quota
///   therefore arrive as log entries, and constants marked "part of the format" must not change.
/// - A command is atomic. It is decoded, authorized and checked against the state and its limits
///   before the first write, so there is no rollback. A [Rejected] command changes no key, although
///   its session remembers the rejection.
/// - An operation that changes keys creates exactly one revision; any other creates none. Only a
///   migration's [Replay] writes many, and the first write after it skips [MvccStore#GAP].
/// - No log entry, however corrupt, makes [#apply] throw. The member stops rather than diverge only
///   if its build does not support the cluster version, or its disk fails.
/// - Members that have applied the same entries have the same [#stateDigest], whatever they have
///   cached and whether they replayed the log or restored a snapshot.
///
/// ## Threads
///
/// Not thread-safe: commands and reads run one at a time on the node's apply thread. To keep that
/// thread free, expensive work runs elsewhere on copy-on-write views, which are cheap to take and
/// never change: a large read returns a [LazyResult.Deferred], and [#view], [#delta] and [#content]
/// can be consumed on any thread. [#auth], [#times], [#changes], [#pin] and [#upkeep] are also safe
/// to use concurrently.
///
/// Values are on disk. A result is returned directly only if all its values are cached; otherwise
/// it is deferred. The apply thread reads the disk only for a command whose outcome depends on a
/// value that is not cached: a value compare, or a put that keeps the value. If it cannot read one,
/// [#apply] throws [StateUnavailableException] before any change, unless the log has declared that
/// value lost: then every member rejects the command.
///
/// ## Crashes
///
/// A snapshot holds the index, but no values: it fsyncs the [RevisionFiles] and relies on them.
/// After a restart the node calls [#restore] with the latest snapshot (a base and its deltas),
/// which cuts the files back to it, and replays the log from there. A view becomes the base of the
/// next delta only once the node reports it as stored, so a failed snapshot loses no changes. If
/// [#restore] or [#apply] throws anything else, the state is undefined and the member must stop.
public final class KvStore
        implements StateMachine<LazyResult>, Incremental, StateFiles.Owner, Digesting, Closeable {
    /// The highest cluster version that this build supports, which is also the format version of a
    /// directory that has it. Increment it for any change that older builds could not read or apply
    /// identically, and use the change only once [#version] has reached the new number.
    public static final int VERSION = DataDirectory.VERSION;

    /// The cluster version of a new store.
    public static final int FIRST_VERSION = DataDirectory.FIRST_VERSION;

    /// The revision of an empty store. The first write creates the next one.
    public static final long FIRST_REVISION = MvccStore.FIRST_REVISION;

    /// Maximum number of changes in a key history response, which bounds the delay for other
    /// requests.
    public static final int HISTORY_MAX = 1_000;

    /// Maximum number of keys that one command deletes when it revokes leases, which bounds the
    /// delay for other requests. Part of the format: must never differ between members.
    public static final int REVOKE_KEYS_MAX = 10_000;

    /// A delta is written only if the index has at least this many bytes for each of its revisions.
    private static final long DELTA_REVISION_BYTES = 64;

    /// Increment whenever the digest of an unchanged state changes.
    private static final int DIGEST_FORMAT = 11;

    private final RevisionFiles files;
    private final Upkeep upkeep;
    private final MvccStore store;
    private final StoreSpace space;
    private final Sessions sessions;
    private final MemberTable members = new MemberTable();
    private final int supportedVersion;
    private final LeaseCommands leaseCommands;
    private volatile AuthState auth = AuthState.EMPTY;
    private long authDigest;
    private volatile int version = FIRST_VERSION;
    private Bytes backupState = Bytes.EMPTY;
    private volatile boolean needsBump;
    private volatile boolean isFrozen;

    private volatile boolean isRestoring;
    private volatile RevisionTimes times = RevisionTimes.NONE;

    // Of the last command, and the revision before the first command of that term.
    private long term;
    private long revisionBeforeTerm;

    private volatile boolean isWaitingForValue;
    private CompactionListener compactionListener = (_, _) -> {};
    private volatile CommandListener commandListener = CommandListener.NONE;

    /// Notified on the apply thread of each compaction.
    @FunctionalInterface
    public interface CompactionListener {
        /// The history before `revision` has been removed.
        ///
        /// @param bytes by how much [StoreSpace#sizeBytes] has shrunk
        void onCompacted(long revision, long bytes);
    }

    /// An empty store whose files are on the heap, for tests.
    public KvStore() {
        this(new MemoryDisk(), StoreOptions.DEFAULT);
    }

    /// An empty store. It does not touch `disk` before the first [#restore] or command; a command
    /// without a restore deletes the revision files that are there.
    ///
    /// @param disk a directory for this store alone
    public KvStore(Disk disk, StoreOptions options) {
        this.supportedVersion = options.supportedVersion();
        this.files = new RevisionFiles(disk, options.fileBytes());
        var cache = new ValueCache(files, options.cacheBytes());
        this.upkeep = new Upkeep(files, cache);
        this.store = new MvccStore(files, cache, options.recentChangesMax());
        this.space = new StoreSpace(store);
        this.sessions = new Sessions(options.limits().sessions());
        this.leaseCommands =
                new LeaseCommands(
                        store.leases(), store, store.counters(), options.limits().revokeKeysMax());
    }

    /// Applies a command encoded by [CommandFormat]. A malformed command is rejected and changes
    /// nothing.
    @Override
    public LazyResult apply(EntryId id, ByteBuffer command) {
        if (id.term() != term) {
            term = id.term();
            revisionBeforeTerm = revision();
        }
        Command known;
        try {
            known = CommandReader.read(command);
        } catch (MalformedCommandException malformed) {
            return new Rejected(revision(), malformed.problem());
        }
        var wanted = known instanceof OnBehalfOf(_, var inner) ? inner : known;
        var principal = known instanceof OnBehalfOf(var named, _) ? named : Principal.ANONYMOUS;
        var listener = commandListener;
        listener.onApply(wanted);
        var result = apply(id, principal, wanted);
        listener.onApplied(wanted, !(result instanceof Rejected));
        return result;
    }

    private LazyResult apply(EntryId id, Principal principal, Command wanted) {
        var problem = authorization().check(principal, wanted);
        // Execute and ChangeAuth are validated during execution, to avoid doing the work twice.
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
                    case Command.RequireBump _ -> requireBump();
                    case BumpRevision(var revision) -> bump(revision);
                    case Replay replay -> replay(replay, id.index());
                    case SetQuota(var member, var quota) -> setQuota(member, quota);
                    case ChangeMember change -> changeMember(change);
                    case RejectPuts(var isRejecting) -> rejectPuts(isRejecting);
                    case Command.Freeze(var freezes) -> freeze(freezes);
                    case RaiseVersion(var raised) -> raiseVersion(raised);
                    case Command.MarkTime(var mark) -> markTime(mark);
                    case RecordBackup(var state) -> recordBackup(state);
                    case Command.DeclareLost(var ranges) -> declareLost(ranges);
                    case GrantLease(var lease, var ttlMillis) ->
                            leaseCommands.grant(lease, ttlMillis, id.index());
                    case RevokeLease(var lease) -> leaseCommands.revoke(lease);
                    case RenewLeases(var leases) -> leaseCommands.renew(leases);
                    case CheckpointLeases(var leases) -> leaseCommands.checkpoint(leases);
                    case ChangeAuth(var change) -> changeAuth(change);
                    case ExtendTokens extension -> extendTokens(extension);
                    case OnBehalfOf _ ->
                            throw new IllegalStateException("nested OnBehalfOf passed validation");
                };

        space.compareWithQuota();
        if (isWaitingForValue) {
            isWaitingForValue = false;
        }
        return outcome;
    }

    /// Why the current state would reject a command, or null. Changes nothing and ignores
    /// permissions. Returns null for a command that the principal's session would deduplicate.
    public @Nullable Problem problem(Principal principal, Command command) {
        return switch (command) {
            case Execute execute when !sessions.isNew(sessionOwner(principal), execute) -> null;
            case Command _ when isFrozen && isStoppedByFreeze(command) -> Problem.FROZEN;
            case Command.Freeze _ -> version < Features.FREEZE ? Problem.MALFORMED_COMMAND : null;
            case Execute execute when !hasCapacityFor(execute) -> space.noSpace();
            case Execute execute -> execution(execute).problem(execute.operation());
            case Compact(var revision) when revision > revision() -> Problem.FUTURE_REVISION;
            case Compact(var revision) when revision <= compactedRevision() -> Problem.COMPACTED;
            case Replay replay when replay.after() != revision() -> null;
            case Replay _ when space.isFull() -> space.noSpace();
            case Replay replay -> new ReplayExecution(store, replay, version).problem();
            case GrantLease _ when space.isFull() -> space.noSpace();
            case GrantLease(var id, _) when lease(id) != null -> Problem.LEASE_EXISTS;
            case RevokeLease(var id) when lease(id) == null -> Problem.LEASE_NOT_FOUND;

            case ChangeAuth(var change) -> problem(change, new AuthEdit(auth));
            case OnBehalfOf _ -> Problem.MALFORMED_COMMAND;
            case Command.DeclareLost(var ranges) ->
                    ranges.stream().anyMatch(range -> range.lastRevision() > revision())
                            ? Problem.FUTURE_REVISION
                            : null;
            case Compact _,
                    BumpRevision _,
                    Command.RequireBump _,
                    RecordBackup _,
                    Command.MarkTime _,
                    GrantLease _,
                    RevokeLease _,
                    RejectPuts _,
                    ExtendTokens _,
                    ChangeMember _ ->
                    null;
            case SetQuota _, RaiseVersion _, RenewLeases _, CheckpointLeases _ -> null;
        };
    }

    private static boolean isStoppedByFreeze(Command command) {
        return switch (command) {
            case Execute _, Compact _, Replay _, GrantLease _, RevokeLease _, CheckpointLeases _ ->
                    true;
            default -> false;
        };
    }

    /// See [WriteCheck#keysMax].
    public long keysMax(Execute command, long newKeys) {
        var check = new WriteCheck(store.now(), _ -> true, command.limits());
        return Math.min(
                check.keysMax(command.operation(), newKeys), command.limits().transactionKeysMax());
    }

    /// Like [#problem], for a transaction that visits many keys. The supplier does the work on a
    /// point-in-time view, on any thread, while an earlier [#pin] is held.
    public Supplier<@Nullable Problem> deferredProblem(Execute command) {
        // The view has no leases, so those that the command names are looked up now.
        var live =
                leasesOf(command.operation())
                        .filter(store.leases()::isLive)
                        .collect(Collectors.toSet());
        var check = new WriteCheck(store.freeze(), live::contains, command.limits());
        return () -> check.problem(command.operation());
    }

    private static Stream<Long> leasesOf(Operation operation) {
        return switch (operation) {
            case Operation.Put put -> Stream.ofNullable(put.lease());
            case Operation.Txn(_, var success, var failure) ->
                    Stream.concat(success.stream(), failure.stream()).flatMap(KvStore::leasesOf);
            case Operation.DeleteRange _, RangeQuery _ -> Stream.empty();
        };
    }

    private LazyResult execute(String owner, Execute command) {
        try {
            var serial = command.sessionSerial();
            return ValueLoading.of(
                    serial == null
                            ? executeNew(command, execution(command))
                            : executeOnce(owner, command, serial));
        } catch (StateUnavailableException unavailable) {
            isWaitingForValue = true;
            throw unavailable;
        }
    }

    private LazyResult executeOnce(String owner, Execute command, SessionSerial serial) {
        var operation = command.operation();
        var first = sessions.retry(owner, serial);
        if (first != null) {
            return RebuiltResponse.of(operation, first, command.limits(), store);
        }
        var isWrite = !operation.isReadOnly();
        var problem = sessions.problem(owner, serial, isWrite);
        if (problem != null) {
            return new Rejected(revision(), problem);
        }
        var execution = execution(command);
        var result = executeNew(command, execution);
        sessions.remember(owner, serial, isWrite, execution.outcome(operation, result), revision());
        return result;
    }

    /// Whether the next command needs a value that this member cannot read. Thread-safe.
    public boolean isWaitingForValue() {
        return isWaitingForValue;
    }

    /// Without authentication, a login that is older than its disabling counts for nothing.
    private String sessionOwner(Principal principal) {
        return auth.isEnabled() && principal instanceof Principal.User(var name, _)
                ? name
                : Sessions.EVERYONE;
    }

    private LazyResult executeNew(Execute command, WriteExecution execution) {
        var problem = problem(command.operation());
        if (problem == null) {
            problem = space.admit(command.operation());
        }
        if (problem != null) {
            return new Rejected(revision(), problem);
        }
        var outcome = execution.run(command.operation());
        store.commit();
        return outcome;
    }

    private @Nullable Problem problem(Operation operation) {
        return isFrozen ? Problem.FROZEN : CommandRules.problem(operation, Integer.MAX_VALUE);
    }

    private boolean hasCapacityFor(Execute command) {
        return !space.isFull() || !command.operation().mayPut();
    }

    private WriteExecution execution(Execute command) {
        return new WriteExecution(store, command.limits());
    }

    private KvResult compact(long revision) {
        var before = space.historyBytes();
        store.compact(revision);
        if (space.historyBytes() < before) {
            space.setOverflowed(false);
        }
        compactionListener.onCompacted(revision, before - space.historyBytes());
        return new CompactResult(revision());
    }

    private KvResult requireBump() {
        needsBump = true;
        backupState = Bytes.EMPTY;
        return new SettingResult(revision());
    }

    private KvResult bump(long revision) {
        if (needsBump) {
            store.skipTo(Math.max(revision, revision() + 1));
            needsBump = false;
        }
        return new CompactResult(revision());
    }

    private KvResult declareLost(List<ValueAddress.Range> ranges) {
        store.declareLost(ranges);
        return new SettingResult(revision());
    }

    private KvResult markTime(RevisionTimes.Mark mark) {
        if (mark.revision() <= revision()) {
            times = times.with(mark);
        }
        return new SettingResult(revision());
    }

    private KvResult recordBackup(Bytes state) {
        backupState = state;
        return new SettingResult(revision());
    }

    private KvResult replay(Replay command, long index) {
        var continues = command.after() == revision();
        if (continues) {
            new ReplayExecution(store, command, version).run(index);
        }
        return new KvResult.TxnResult(revision(), continues, List.of());
    }

    private KvResult setQuota(MemberId member, Quota quota) {
        space.setQuota(member, quota);
        return new SettingResult(revision());
    }

    private KvResult changeMember(ChangeMember change) {
        members.apply(change);
        return new SettingResult(revision());
    }

    private KvResult rejectPuts(boolean isRejecting) {
        space.rejectPuts(isRejecting);
        return new SettingResult(revision());
    }

    private KvResult freeze(boolean freezes) {
        isFrozen = freezes;
        return new SettingResult(revision());
    }

    /// See [Command.Freeze]. Thread-safe.
    public boolean isFrozen() {
        return isFrozen;
    }

    /// @throws IllegalStateException if this build does not support the version. The member must
    ///   stop, or it would diverge from the others
    private KvResult raiseVersion(int raised) {
        if (raised > supportedVersion) {
            throw new IllegalStateException(
                    ("the cluster version is %d, but this member supports only version"
                                    + " %d: upgrade Balsa on this member")
                            .formatted(raised, supportedVersion));
        }
        version = Math.max(version, raised);
        return new SettingResult(revision());
    }

    private KvResult changeAuth(AuthChange change) {
        var edit = new AuthEdit(auth);
        var problem = problem(change, edit);
        if (problem != null) {
            return new Rejected(revision(), problem);
        }
        if (edit.result().isEnabled() != auth.isEnabled()) {
            sessions.evictAll();
        }
        setAuth(edit.result());
        if (change instanceof AuthChange.DeleteUser(var name)) {
            sessions.retainUsers(owner -> !owner.equals(name));
        }
        return new AuthResult(revision());
    }

    /// Applies a change to `edit`. As in etcd, a lack of disk space stops none, but users and roles
    /// may not outgrow the heap.
    private @Nullable Problem problem(AuthChange change, AuthEdit edit) {
        var problem = edit.apply(change);
        var limit = space.quota().indexBytes();
        var isFull = limit > 0 && space.indexBytes() >= limit;
        return problem == null && isFull && edit.result().heapBytes() > auth.heapBytes()
                ? Problem.INDEX_FULL
                : problem;
    }

    private KvResult extendTokens(ExtendTokens command) {
        setAuth(auth.extendTokens(command.tokens(), command.nowMillis()));
        return new AuthResult(revision());
    }

    private void setAuth(AuthState state) {
        auth = state;
        space.setAuthBytes(state.heapBytes());
        authDigest =
                state.revision() == AuthState.EMPTY.revision()
                        ? 0
                        : AuthStateFormat.checksum(state);
    }

    /// Cheap: the store is copy-on-write.
    @Override
    public StateView view() {
        return new IndexView(header(), store.freeze(), 0, upkeep);
    }

    /// The changes since the last stored snapshot, or null if a full snapshot is needed.
    @Override
    public @Nullable StateView delta() {
        var stored = files.checkpoint();
        var changed = revision() - stored.revision();
        // A compaction erases the deletions before it from the index.
        var isKnown = !stored.equals(Checkpoint.NONE) && compactedRevision() <= stored.revision();
        var isSmall = changed * DELTA_REVISION_BYTES < space.indexBytes();
        return isKnown && isSmall
                ? new IndexView(header(), store.freeze(), stored.revision(), upkeep)
                : null;
    }

    private StateHeader header() {
        return new StateHeader(
                store.revisions(),
                store.historySizes(),
                version,
                space.rejectsPuts(),
                space.hasOverflowed(),
                needsBump,
                store.isBeforeGap(),
                isFrozen,
                backupState,
                times,
                space.quotas(),
                members.all(),
                sessions.freeze(),
                store.leases().all(),
                auth,
                files.lost());
    }

    @Override
    public Incremental.Merger merger() {
        return new StateMerger();
    }

    @Override
    public StateFiles files() {
        return upkeep.transfers();
    }

    @Override
    public void restore(InputStream in) throws IOException {
        isRestoring = true;
        try {
            replaceState(in);
        } finally {
            isRestoring = false;
        }
    }

    /// Whether it is reading a snapshot, which takes as long as the keys need. Thread-safe.
    public boolean isRestoring() {
        return isRestoring;
    }

    private void replaceState(InputStream in) throws IOException {
        // Watches must not see the new changes with the old permissions.
        var header =
                StateRestoration.restore(in, store, supportedVersion, last -> setAuth(last.auth()));
        version = header.clusterVersion();
        needsBump = header.needsBump();
        store.setBeforeGap(header.isBeforeGap());
        isFrozen = header.isFrozen();
        backupState = header.backupState();
        times = header.times();
        space.setQuotas(header.quotas());
        members.restore(header.members());
        space.rejectPuts(header.rejectsPuts());
        space.setOverflowed(header.hasOverflowed());
        sessions.restore(header.sessions());
        isWaitingForValue = false;
        upkeep.onCheckpoint(
                header.revisions().checkpoint(),
                header.lost(),
                store.freeze()::forEachAtCompaction);
        space.compareWithQuota();
    }

    /// A point-in-time view of everything except sessions. Cheap, and readable on any thread while
    /// an earlier [#pin] is held.
    public StoreContent content() {
        return new FrozenContent(
                store.freeze(), files, files.lost().lastRevision(), store.leases().all(), auth);
    }

    /// Fills an empty store with `content`. A lease that keys have, but `content` lacks, is granted
    /// for [StoreContent#UNKNOWN_TTL_MILLIS].
    public void restore(StoreContent content) throws IOException {
        if (revision() != FIRST_REVISION) {
            throw new IllegalStateException("the store is not empty");
        }
        var compacted = content.compactedRevision();

        setAuth(content.auth());
        var changesFrom = compacted < 0 || content.isBumped() ? compacted : compacted + 1;
        var revisions = new Revisions(content.revision(), compacted, changesFrom);
        store.load(
                revisions,
                consumer -> {
                    content.keyValues(consumer);
                    content.changes(consumer);
                },
                content.leases(),
                StoreContent.UNKNOWN_TTL_MILLIS);
        space.compareWithQuota();
    }

    /// The digest of the latest key-values, revisions, leases, users and the outcomes in sessions.
    @Override
    public StateDigest stateDigest() {
        var flags = (needsBump ? 1 : 0) | (store.isBeforeGap() ? 2 : 0) | (isFrozen ? 4 : 0);
        var written = StateHash.mix(store.latest().digest(), revision());
        written = StateHash.mix(written, store.compactedRevision());
        written = StateHash.mix(written, space.digest());
        written = StateHash.mix(written, store.leases().digest()) + authDigest;
        written =
                StateHash.mix(written, version)
                        + members.digest()
                        + StateHash.of(backupState, flags)
                        + times.digest()
                        + files.lost().digest();
        return new StateDigest(DIGEST_FORMAT, StateHash.mix(written, sessions.digest()));
    }

    /// Executes a query at the latest or an earlier revision. An expensive result is deferred, for
    /// the caller to compute on another thread; see [LazyResult].
    ///
    /// @param query a range query or a read-only transaction
    /// @throws IllegalArgumentException if `query` may write, and so must go through the log
    public LazyResult read(Operation query, WorkLimits limits) {
        if (!query.isReadOnly()) {
            throw new IllegalArgumentException("a command that writes must go through the log");
        }
        var problem = problem(query);
        if (problem != null) {
            return new Rejected(revision(), problem);
        }
        if (QueryExecution.isQuick(query, store.now())) {
            return ValueLoading.of(QueryExecution.run(query, store.now(), limits));
        }
        var now = store.freeze();
        return ValueLoading.of(
                new LazyResult.Deferred(() -> QueryExecution.run(query, now, limits)));
    }

    /// Executes a query with the default limits and computes its result immediately.
    public KvResult read(Operation query) {
        return read(query, WorkLimits.DEFAULT).result();
    }

    /// A point-in-time view of the latest key-values. Cheap, and readable on any thread.
    public OrderedKeyValues frozenKeyValues() {
        return store.freeze().latest();
    }

    /// Passes the latest key-values in a range to `visitor`, in key order, until it returns false.
    public void scan(KeyRange keys, OrderedKeyValues.Visitor visitor) {
        store.latest().scan(keys, visitor);
    }

    /// The versions of a key since the last compaction, newest first. A deletion has only the key
    /// and `modRevision`, and version 0.
    ///
    /// @param changesMax maximum number of changes, at most [#HISTORY_MAX]
    public LazyResult history(Bytes key, int changesMax) {
        return isFrozen
                ? new Rejected(revision(), Problem.FROZEN)
                : ValueLoading.of(QueryExecution.history(store, key, changesMax));
    }

    /// The users and roles. Thread-safe.
    public AuthState auth() {
        return auth;
    }

    /// The attributes of the members. Immutable and thread-safe.
    public SortedMap<MemberId, MemberAttributes> members() {
        return members.all();
    }

    /// Permission checks against the current state.
    public Authorization authorization() {
        return new Authorization(auth, store.leases()::nextKey);
    }

    /// Reports all current leases to `listener`, and every later change.
    void listenToLeases(LeaseListener listener) {
        store.leases().listen(listener);
    }

    /// Replaces the listener. No command may be applied during the call.
    public void listenToCompactions(CompactionListener listener) {
        compactionListener = listener;
    }

    /// Replaces the listener, from the next command on. Thread-safe.
    public void listenToCommands(CommandListener listener) {
        commandListener = listener;
    }

    /// What has been executed since startup. [#read] counts nothing, because one request may call
    /// it twice. Thread-safe.
    public StoreCounters counters() {
        return store.counters();
    }

    /// Creates a clock that tracks this store's leases, replacing any previous one. No command may
    /// be applied during the call.
    ///
    /// @param clock monotonic time in milliseconds
    /// @param outageMillisMin see [LeaseClock#onContact]
    public LeaseClock newLeaseClock(LongSupplier clock, long outageMillisMin) {
        var leaseClock = new LeaseClock(clock, outageMillisMin);
        listenToLeases(leaseClock);
        return leaseClock;
    }

    /// The lease with this id, or null.
    public @Nullable Lease lease(long id) {
        return store.leases().get(id);
    }

    /// Up to `keysMax` keys of a lease that sort after `after`, in order.
    public List<Bytes> leaseKeys(long id, Bytes after, int keysMax) {
        return store.leases().keys(id, after, keysMax);
    }

    /// The revision of the latest write.
    public long revision() {
        return store.revision();
    }

    /// The revision that the leader of a term has started with, if it is this member and has
    /// applied an entry of that term.
    public long revisionBefore(long leadersTerm) {
        return term == leadersTerm ? revisionBeforeTerm : revision();
    }

    /// When the revisions were created. Thread-safe.
    public RevisionTimes times() {
        return times;
    }

    /// The oldest readable revision.
    public long compactedRevision() {
        return store.compactedRevision();
    }

    /// Frees some compacted history, in microseconds. Returns false when none is left. Applying
    /// commands does this too; call it while the store is idle.
    public boolean freeSome() {
        return store.freeSome();
    }

    /// Keeps values readable, whatever is compacted. Take it before the read or command whose
    /// values are loaded later. Cheap and thread-safe.
    public Pin pin() {
        return files.pin();
    }

    /// The background work on the revision files. Without it, disk space is never freed.
    public Upkeep upkeep() {
        return upkeep;
    }

    /// Closes the files. Call it after the node and the [#upkeep] have stopped.
    @Override
    public void close() throws IOException {
        try (files) {
            upkeep.close();
        }
    }

    /// The changes of each revision. Readable on any thread.
    public KeyChangeLog changes() {
        return store.changes();
    }

    /// The store's size and its quota.
    public StoreSpace space() {
        return space;
    }

    /// The cluster version: the commands and snapshot formats that all members support. It starts
    /// at [#FIRST_VERSION] and is raised by [Command.RaiseVersion]. Thread-safe.
    public int version() {
        return version;
    }

    /// Whether a [Command.RequireBump] awaits its bump. Thread-safe.
    public boolean needsBump() {
        return needsBump;
    }

    /// What the continuous backup has recorded about itself; opaque to the store. It is empty at
    /// first, and again after a restore or a forced cluster.
    public Bytes backupState() {
        return backupState;
    }

    /// Whether a migration has written the latest revision.
    public boolean isMigrating() {
        return store.isBeforeGap();
    }

    /// The sum of the [StateHash]es of the latest key-values. Cheap.
    public long keyValueHash() {
        return store.latest().digest();
    }

    /// A checksum of the whole state, including sessions. Identical on all members that have
    /// applied the same log. It scans everything, so use it only in tests and consistency checks.
    public long digest() {
        var digest = StateChecksum.of(store);
        if (authDigest != 0) {
            digest.number(authDigest);
        }
        sessions.digest(digest);
        return digest.value();
    }

    /// A point-in-time view of a store, including its history. Backups are written from it and read
    /// as it.
    ///
    /// It does not include client sessions.
    public interface StoreContent {
        /// For a lease of which only the id is known.
        long UNKNOWN_TTL_MILLIS = 60_000;

        /// The revision of the latest write.
        long revision();

        /// The oldest readable revision; negative if the store was never compacted.
        long compactedRevision();

        /// Whether the compacted revision is known to have no changes, because a restore has
        /// skipped to it. Otherwise they are lost, and no watch can start there.
        default boolean isBumped() {
            return false;
        }

        /// The leases, ordered by id.
        List<Lease> leases() throws IOException;

        /// The users and roles.
        AuthState auth() throws IOException;

        /// Passes the key-values at the compacted revision to `consumer`, in revision order.
        void keyValues(Consumer<KeyValue> consumer) throws IOException;

        /// Passes the result of each later change to `consumer`, in order. A deleted key has
        /// version 0.
        void changes(Consumer<KeyValue> consumer) throws IOException;

        /// Passes the key-values at a readable revision to `consumer`, in revision order.
        void keyValuesAt(long revision, Consumer<KeyValue> consumer) throws IOException;
    }
}
