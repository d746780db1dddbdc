package io.balsa.raft.node.monitor;

import io.balsa.base.Histogram;
import io.balsa.raft.RaftState;
import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Timing;
import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Role;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.spi.Entry;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.LongSupplier;

/// The counters and latencies of one member.
public final class NodeMetrics {
    private final CounterRecorder counterRecorder = new CounterRecorder();
    private final StageTimer stages = new StageTimer();
    private final Histogram.Recorder diskWrites = new Histogram.Recorder();
    private final MemberId self;
    private final LongSupplier clock;
    private final Observer observer;
    private long heartbeatGapNanosMax;
    private boolean isCandidate;
    private long campaignTerm;
    private Message.@Nullable Heartbeat lastHeartbeat;

    /// @param clock the member's clock, in nanoseconds
    public NodeMetrics(MemberId self, Timing timing, LongSupplier clock, Observer observer) {
        this.self = self;
        heartbeatGapNanosMax = 2 * timing.heartbeatNanos();
        this.clock = clock;
        this.observer = observer;
    }

    /// For a member whose driver sends the heartbeats, at no fixed interval.
    public void ignoreLateHeartbeats() {
        heartbeatGapNanosMax = Long.MAX_VALUE;
    }

    public CounterRecorder counterRecorder() {
        return counterRecorder;
    }

    public StageTimer stages() {
        return stages;
    }

    public long now() {
        return clock.getAsLong();
    }

    /// A log write that began at `begun` has completed.
    public void onWritten(List<Entry> entries, long bytes, long begun) {
        counterRecorder.count(RaftCounter.DISK_WRITES);
        counterRecorder.count(RaftCounter.ENTRIES_APPENDED, entries.size());
        counterRecorder.count(RaftCounter.DISK_PAYLOAD_BYTES, bytes);
        var nanos = now() - begun;
        diskWrites.record(nanos, 1);
        observer.onWritten(entries, nanos);
    }

    /// The latency of log writes.
    public Histogram diskWrites() {
        return diskWrites.histogram();
    }

    /// A link that also counts messages.
    public PeerTransport.Link counting(PeerTransport.Link link) {
        return new CountedLink(link);
    }

    // ---- On the event loop ----

    public void onEvent(Event event) {
        if (event instanceof Event.SnapshotSaved) {
            counterRecorder.count(RaftCounter.SNAPSHOTS_BUILT);
        }
    }

    public void onEffects(List<Effect> effects) {
        for (var effect : effects) {
            switch (effect) {
                case Effect.Persist persist -> {
                    var ballot = persist.ballot();
                    if (ballot != null && self.equals(ballot.votedFor())) {
                        onOwnVote(ballot.term());
                    }
                    persist.then().forEach(this::onSend);
                }
                case Effect.Send send -> onSend(send);
                case Effect.Blank unused -> {
                    isCandidate = false;
                    counterRecorder.count(RaftCounter.ELECTIONS_WON);
                }
                case Effect.Restore unused ->
                        counterRecorder.count(RaftCounter.SNAPSHOTS_INSTALLED);
                case Effect.SendSnapshot unused ->
                        counterRecorder.count(RaftCounter.SNAPSHOTS_SENT);
                case Effect.RejectRead unused ->
                        counterRecorder.count(RaftCounter.READ_INDEXES_FAILED);
                default -> {} // Not counted.
            }
        }
    }

    /// A ballot may be written again in the same term, because it contains more than the vote.
    private void onOwnVote(long term) {
        if (term == campaignTerm) {
            return;
        }
        campaignTerm = term;
        if (isCandidate) {
            counterRecorder.count(RaftCounter.ELECTIONS_LOST);
        }
        isCandidate = true;
        counterRecorder.count(RaftCounter.ELECTIONS_STARTED);
    }

    private void onSend(Effect.Send send) {
        if (send.message() instanceof Message.Vote vote) {
            counterRecorder.count(
                    vote.granted() ? RaftCounter.VOTES_GRANTED : RaftCounter.VOTES_REJECTED);
        } else if (send.message() instanceof Message.Heartbeat heartbeat) {
            onHeartbeat(heartbeat);
        }
    }

    /// A heartbeat's stamp is the time at which it was created.
    private void onHeartbeat(Message.Heartbeat heartbeat) {
        var previous = lastHeartbeat;
        lastHeartbeat = heartbeat;
        if (previous != null
                && previous.term() == heartbeat.term()
                && heartbeat.stamp() - previous.stamp() > heartbeatGapNanosMax) {
            counterRecorder.count(RaftCounter.HEARTBEATS_LATE);
        }
    }

    /// Whether [#onIteration] has to be called.
    public boolean observesIterations() {
        return isCandidate || stages.isOn();
    }

    /// The iteration that began at `now` ends with `state`.
    public void onIteration(RaftState state, StageTimer.Batch batch, long now) {
        if (isCandidate && state.role() instanceof Role.Follower) {
            isCandidate = false;
            counterRecorder.count(RaftCounter.ELECTIONS_LOST);
        }
        stages.onIteration(state, state.role() instanceof Role.Leader, batch, now);
    }

    private final class CountedLink implements PeerTransport.Link {
        private final PeerTransport.Link link;

        private CountedLink(PeerTransport.Link link) {
            this.link = link;
        }

        @Override
        public void removed(Set<MemberId> ids) {
            link.removed(ids);
        }

        @Override
        public void members(SortedMap<MemberId, String> addresses) {
            link.members(addresses);
        }

        @Override
        public void send(MemberId to, PeerMessage message) {
            counterRecorder.count(RaftCounter.MESSAGES_SENT);
            link.send(to, message);
        }

        @Override
        public void close() {
            link.close();
        }
    }
}
