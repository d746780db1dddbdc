package io.balsa.server.kernel.watch;

import static io.balsa.server.kernel.watch.JobStack.once;

import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.watch.JobStack.Job;
import io.balsa.server.kernel.watch.Watcher.State;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// The watches on one stream of a client. Public methods may be called from any thread. The hub's
/// thread executes them in the same order.
public final class WatchStream {
    /// The id that stands for all watches of a stream.
    public static final long ALL = -1;

    /// The maximum number of a stream's watches that catch up at once. With more, most reads would
    /// be wasted, because the client cannot accept all the events.
    private static final int CATCHING_UP_MAX = 256;

    private final WatchHub hub;
    private final WatchOwner owner;
    private final WatchClient client;
    private final Object connection;
    private final Function<KeyRange, @Nullable Problem> accessCheck;

    /// Whether the client has called [#close], or was told of a failure.
    private volatile boolean isAbandoned;

    // Only the hub's thread uses the fields below.
    private final NavigableMap<Long, Watcher> watchers = new TreeMap<>();

    private final SequencedSet<Watcher> paused = new LinkedHashSet<>();

    private int catchingUp;
    private int behind;
    private int withProgress;
    private long nextId;
    private boolean isClosed;
    private boolean isReportQueued;

    /// The revision that all watches must reach before a requested progress notification is sent; 0
    /// if none is pending.
    private long wantedRevision;

    WatchStream(
            WatchHub hub,
            WatchOwner owner,
            WatchClient client,
            Object connection,
            Function<KeyRange, @Nullable Problem> accessCheck) {
        this.hub = hub;
        this.owner = owner;
        this.client = client;
        this.connection = connection;
        this.accessCheck = accessCheck;
    }

    /// Creates a watch.
    ///
    /// @param wantedId the id of the watch; 0 for any free id
    public void create(WatchOptions options, long wantedId) {
        request(() ->
                owner.jobs.start(
                        () -> wantedId == 0 && skipUsedId(), once(() -> begin(options, wantedId))));
    }

    /// Rejects a create request, in order with the other responses.
    public void reject(Problem denial) {
        request(() -> client.onRejected(reason(denial), hub.revision()));
    }

    /// Cancels a watch. Does nothing if no watch has this id.
    public void cancel(long id) {
        request(() -> {
            var watcher = watchers.get(id);
            if (watcher != null) {
                end(watcher);
                client.onCancelled(id, "", hub.revision());
            }
        });
    }

    /// Sends a progress notification as soon as every watch has sent all changes up to now. If a
    /// watch starts at a later revision, the notification waits for it: an earlier revision would
    /// move the client backwards, for example when this member lags behind one that the client has
    /// already read from.
    public void requestProgress() {
        request(() -> {
            wantedRevision = hub.revision();
            owner.jobs.start(forEachWatcher(this::awaitBeginning));
            owner.awaitProgress(this);
        });
    }

    private void awaitBeginning(Watcher watcher) {
        wantedRevision = Math.max(wantedRevision, watcher.next - 1);
    }

    /// Continues after the client was not ready.
    public void resume() {
        hub.submit(owner, once(this::catchUp));
    }

    /// Runs a task of the client on the hub's thread.
    public void execute(Runnable task) {
        hub.submit(owner, once(task));
    }

    /// Cancels all watches without notifying the client.
    public void close() {
        isAbandoned = true;
        hub.submit(owner, once(this::end));
    }

    private void request(Runnable request) {
        hub.submit(
                owner,
                once(() -> {
                    if (!isClosed) {
                        owner.jobs.start(once(request), once(client::onRequestDone));
                    }
                }));
    }

    /// A job that calls `action` for one watch in each step. The action may end watches.
    private Job forEachWatcher(Consumer<Watcher> action) {
        return new Job() {
            private @Nullable Long last;

            @Override
            public boolean step() {
                var next = last == null ? watchers.firstEntry() : watchers.higherEntry(last);
                if (next != null) {
                    last = next.getKey();
                    action.accept(next.getValue());
                }
                return next != null;
            }
        };
    }

    private void begin(WatchOptions options, long wantedId) {
        var revision = hub.revision();
        var problem = problem(options, wantedId);
        if (problem != null) {
            client.onRejected(problem, revision);
            return;
        }
        var watcher = new Watcher(wantedId == 0 ? nextId++ : wantedId, this, options);
        watcher.next = options.startRevision() == 0 ? revision + 1 : options.startRevision();
        watchers.put(watcher.id(), watcher);
        if (wantedRevision != 0) {
            awaitBeginning(watcher);
        }
        if (options.progress() && withProgress++ == 0) {
            hub.schedule(this, true);
        }
        client.onCreated(watcher.id(), revision);
        if (owner.dispatcher.add(watcher)) {
            enter(watcher, State.UP_TO_DATE);
        } else {
            enter(watcher, State.PAUSED);
            catchUp();
        }
    }

    private @Nullable String problem(WatchOptions options, long wantedId) {
        if (options.startRevision() < 0) {
            return "etcdserver: mvcc: required revision has been compacted";
        }
        if (options.keys().isEmpty()) {
            return "mvcc: watcher range is empty";
        }
        if (wantedId == ALL || (wantedId != 0 && watchers.containsKey(wantedId))) {
            return "mvcc: duplicate watch ID provided on the WatchStream";
        }
        var denial = denial(options.keys());
        return denial == null ? hub.budget().add(owner.principal, connection, options) : denial;
    }

    /// Why the client may not read some keys, or null.
    private @Nullable String denial(KeyRange keys) {
        var problem = accessCheck.apply(keys);
        return problem == null ? null : reason(problem);
    }

    /// etcd prints the whole gRPC error of a denial, and clients compare that text to find out that
    /// they must log in again.
    private static String reason(Problem denial) {
        var code =
                switch (denial) {
                    case INVALID_AUTH_TOKEN -> "Unauthenticated";
                    case USER_EMPTY -> "InvalidArgument";
                    default -> "PermissionDenied";
                };
        return "rpc error: code = %s desc = etcdserver: %s".formatted(code, denial.message());
    }

    /// Whether the client may still read the keys of a watch. If not, the watch is cancelled.
    boolean isPermitted(Watcher watcher) {
        if (isClosed) {
            return false;
        }
        var denial = denial(watcher.options().keys());
        if (denial == null) {
            return true;
        }
        end(watcher);
        client.onCancelled(watcher.id(), denial, hub.revision());
        return false;
    }

    /// Sends events to a watch, if its client may still see them.
    void send(Watcher watcher, EventBatch events, long revision) {
        if (isPermitted(watcher)) {
            client.onEvents(watcher, events, revision);
            watcher.isQuiet = false;
            hub.countEvents(events.events().size());
        }
    }

    private boolean skipUsedId() {
        var isUsed = watchers.containsKey(nextId);
        if (isUsed) {
            nextId++;
        }
        return isUsed;
    }

    private void end(Watcher watcher) {
        watchers.remove(watcher.id());
        owner.dispatcher.remove(watcher);
        enter(watcher, State.ENDED);
        hub.budget().remove(owner.principal, connection, watcher.options());
        if (watcher.options().progress() && --withProgress == 0) {
            hub.schedule(this, false);
        }
        catchUp();
    }

    /// Ends all watches.
    private void end() {
        if (!isClosed) {
            isClosed = true;
            endWatches();
        }
    }

    private void endWatches() {
        owner.jobs.start(forEachWatcher(this::end), once(() -> hub.remove(this)));
    }

    /// Ends the stream, which sends nothing more. Its watches are removed later, because a delivery
    /// may be iterating over them.
    void fail(RequestFailure failure) {
        if (!isClosed) {
            isClosed = true;
            isAbandoned = true;
            client.onFailed(failure);
            execute(this::endWatches);
        }
    }

    /// Tells the client that the member is shutting down, unless it has closed the stream.
    void onStopped() {
        if (!isAbandoned) {
            client.onStopped();
        }
    }

    void endAsCompacted(Watcher watcher, long compactedRevision) {
        end(watcher);
        if (!isClosed) {
            client.onCompacted(watcher.id(), compactedRevision);
        }
    }

    WatchOwner owner() {
        return owner;
    }

    WatchClient client() {
        return client;
    }

    /// Moves a watch to another state.
    void enter(Watcher watcher, State state) {
        count(watcher.state, -1);
        paused.remove(watcher);
        watcher.state = state;
        count(state, 1);
        if (state == State.PAUSED) {
            paused.add(watcher);
        }
    }

    private void count(State state, int more) {
        if (state == State.CATCHING_UP) {
            catchingUp += more;
        }
        if (state == State.CATCHING_UP || state == State.PAUSED) {
            behind += more;
            hub.countBehind(more);
        }
    }

    /// Called when a watch has sent all changes.
    void onUpToDate(Watcher watcher) {
        enter(watcher, State.UP_TO_DATE);
        catchUp();
    }

    /// Continues paused watches while the client is ready.
    private void catchUp() {
        if (isClosed) {
            return;
        }
        while (!paused.isEmpty() && catchingUp < CATCHING_UP_MAX && client.isReady()) {
            var watcher = paused.getFirst();
            enter(watcher, State.CATCHING_UP);
            owner.dispatcher.catchUp(watcher);
        }
        if (behind == 0 && wantedRevision != 0) {
            owner.awaitProgress(this);
        }
    }

    /// Notifies the client that all of its watches have reached `revision`, if it requested that.
    /// Watches that have lost their permission are cancelled first.
    ///
    /// @return false if the watches have not reached the revision yet
    boolean sendProgress(long revision) {
        if (isClosed || wantedRevision == 0 || behind > 0) {
            return true;
        }
        if (revision < wantedRevision) {
            return false;
        }
        wantedRevision = 0;
        owner.jobs.start(
                forEachWatcher(this::isPermitted), once(() -> client.onProgress(ALL, revision)));
        return true;
    }

    /// Queues a progress notification for the watches that requested them and had no events since
    /// the last one.
    void queueProgressReport() {
        if (!isReportQueued) {
            isReportQueued = true;
            hub.submit(
                    owner,
                    once(() -> {
                        isReportQueued = false;
                        owner.jobs.start(forEachWatcher(this::reportProgress));
                    }));
        }
    }

    private void reportProgress(Watcher watcher) {
        if (watcher.options().progress()) {
            var revision = owner.dispatcher.revision();
            var isThere = watcher.state == State.UP_TO_DATE && watcher.next <= revision + 1;
            if (isThere && watcher.isQuiet && client.isReady() && isPermitted(watcher)) {
                client.onProgress(watcher.id(), revision);
            }
            watcher.isQuiet = true;
        }
    }

    /// Receives the events of a [WatchStream]. All calls come from the hub's thread, and must not
    /// block.
    public interface WatchClient {
        /// Whether the client can accept more events. After returning false, call
        /// [WatchStream#resume] once it can. Until then it gets no events and none are buffered:
        /// the changes stay in the log.
        boolean isReady();

        /// Like [#isReady], for events that need about this much memory until they are sent.
        default boolean isReadyFor(long bytes) {
            return isReady();
        }

        /// A watch was created. Its events follow.
        ///
        /// @param revision of the store
        default void onCreated(long watchId, long revision) {}

        /// A watch was rejected.
        ///
        /// @param revision of the store
        void onRejected(String reason, long revision);

        /// Receives the next events of a watch: all events of one or more revisions. Their values
        /// may be on the disk, and stay readable until it returns: see also [EventBatch#isLarge].
        ///
        /// @param revision the watch has now sent everything up to this revision
        void onEvents(Watcher watcher, EventBatch events, long revision);

        /// A watch has sent everything up to `revision`.
        ///
        /// @param watchId or [WatchStream#ALL] for every watch of the stream
        default void onProgress(long watchId, long revision) {}

        /// A watch was cancelled.
        ///
        /// @param reason empty if the client requested it
        /// @param revision of the store
        void onCancelled(long watchId, String reason, long revision);

        /// A watch was cancelled because its next changes are compacted.
        ///
        /// @param compactedRevision the first revision that a watch can start at
        void onCompacted(long watchId, long compactedRevision);

        /// The last request is handled. The client may send the next one.
        default void onRequestDone() {}

        /// The stream has ended because its next events cannot be read. Nothing follows.
        void onFailed(RequestFailure failure);

        /// The member is shutting down.
        void onStopped();
    }

    /// The options that a client created a watch with.
    ///
    /// @param startRevision the first revision to send; 0 means the next one
    /// @param filter events to omit
    /// @param previous whether to include the previous key-value in each event
    /// @param progress whether to send periodic progress notifications while there are no events
    /// @param fragments whether to split large responses
    public record WatchOptions(
            KeyRange keys,
            long startRevision,
            Filter filter,
            boolean previous,
            boolean progress,
            boolean fragments) {

        /// Events to leave out.
        public enum Filter {
            NOTHING,
            PUTS,
            DELETES,
            EVERYTHING;

            /// The filter for these two options.
            ///
            /// @param noPuts leave puts out
            /// @param noDeletes leave deletions out
            public static Filter of(boolean noPuts, boolean noDeletes) {
                if (noPuts) {
                    return noDeletes ? EVERYTHING : PUTS;
                }
                return noDeletes ? DELETES : NOTHING;
            }

            boolean passes(KeyChange change) {
                return switch (this) {
                    case NOTHING -> true;
                    case PUTS -> change.isDelete();
                    case DELETES -> !change.isDelete();
                    case EVERYTHING -> false;
                };
            }
        }

        /// All changes of some keys, from a revision on.
        public static WatchOptions of(KeyRange keys, long startRevision) {
            return new WatchOptions(keys, startRevision, Filter.NOTHING, false, false, false);
        }
    }
}
