package io.balsa.server.kernel.lock;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.server.kernel.lock.ClientElections.Leader;
import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.request.FailureCauses;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.store.StoreResult;
import io.balsa.server.kernel.watch.EventBatch;
import io.balsa.server.kernel.watch.WatchStream;
import io.balsa.server.kernel.watch.WatchStream.WatchClient;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions;
import io.balsa.server.kernel.watch.WatchStream.WatchOptions.Filter;
import io.balsa.server.kernel.watch.Watcher;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/// Observes the leaders of an election.
///
/// It reads the current leader, watches that key until it is deleted, and then reads again, so it
/// gets no events for other candidates. If there is no leader, it watches for the first candidate.
public final class ElectionObservation implements WatchClient {
    /// Receives the leaders. Calls are serialized, and must not block.
    public interface Observer {
        /// Whether it can accept more. It misses nothing while it cannot.
        boolean isReady();

        /// Registers a listener to run whenever it becomes ready again.
        void onReady(Runnable listener);

        void onLeader(Leader leader);

        /// The observation has ended.
        void onEnd(Throwable reason);
    }

    private static final long NO_WATCH = 0;

    private final ClientElections elections;
    private final Call call;
    private final Bytes queue;
    private final Observer observer;
    private volatile @Nullable WatchStream stream;
    private volatile boolean isClosed;

    /// The number of watches created so far. The last one is active if it equals [#watch].
    private long watches;

    private volatile long watch = NO_WATCH;
    private volatile boolean hasLeader;

    ElectionObservation(ClientElections elections, Call call, Bytes queue, Observer observer) {
        this.call = call;
        this.elections = elections;
        this.queue = queue;
        this.observer = observer;
    }

    void start() {
        observer.onReady(() -> onStream(WatchStream::resume));
        stream = elections.watches().open(this, call.owner(), this, call::checkWatch);
        read();
    }

    /// Ends the observation without notifying the observer.
    void close() {
        isClosed = true;
        onStream(WatchStream::close);
    }

    /// There is no stream if the member had already stopped.
    private void onStream(Consumer<WatchStream> action) {
        var opened = stream;
        if (opened != null) {
            action.accept(opened);
        }
    }

    private void read() {
        var _ =
                call.run(
                                elections
                                        .first(queue)
                                        .map(response -> {
                                            if (!isClosed) {
                                                onRead(response);
                                            }
                                            return response;
                                        }))
                        .whenComplete((_, failure) -> {
                            if (failure != null) {
                                end(FailureCauses.of(failure));
                            }
                        });
    }

    private void onRead(StoreResult response) {
        var leader = ClientElections.leader(response);
        hasLeader = leader != null;
        if (leader != null) {
            observer.onLeader(leader);
        }
        var keys = leader == null ? KeyRange.prefix(queue) : KeyRange.of(leader.keyValue().key());
        var filter = leader == null ? Filter.DELETES : Filter.NOTHING;
        var from = response.result().revision() + 1;
        var options = new WatchOptions(keys, from, filter, false, false, false);
        var id = ++watches;
        watch = id;
        onStream(opened -> opened.create(options, id));
    }

    @Override
    public void onEvents(Watcher watcher, EventBatch events, long revision) {
        for (var event : events.events()) {
            if (watcher.id() != watch) {
                return;
            }
            var change = event.change();
            if (hasLeader && !change.isDelete()) {
                observer.onLeader(new Leader(elections.term(), revision, change.keyValue()));
            } else {
                readAfter(watcher.id());
            }
        }
    }

    private void readAfter(long watchId) {
        if (watchId == watch) {
            watch = NO_WATCH;
            onStream(opened -> opened.cancel(watchId));
            read();
        }
    }

    private void end(Throwable reason) {
        if (!isClosed) {
            close();
            observer.onEnd(reason);
        }
    }

    @Override
    public boolean isReady() {
        return observer.isReady();
    }

    @Override
    public void onCancelled(long watchId, String reason, long revision) {
        readAfter(watchId);
    }

    @Override
    public void onCompacted(long watchId, long compactedRevision) {
        readAfter(watchId);
    }

    @Override
    public void onRejected(String reason, long revision) {
        end(RequestFailure.rejected(Reason.OVERLOADED, reason));
    }

    @Override
    public void onFailed(RequestFailure failure) {
        end(failure);
    }

    @Override
    public void onStopped() {
        end(RequestFailure.rejected(Reason.STOPPED, "this member is shutting down"));
    }
}
