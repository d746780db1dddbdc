package io.balsa.raft.node.monitor;

import io.balsa.base.Histogram;
import io.balsa.raft.RaftState;
import io.balsa.raft.metrics.EntryStage;

import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;

/// Measures the stage latencies of entries, with one mark per event loop iteration. Runs on the
/// event loop only, except for the switch and the results.
public final class StageTimer {
    /// The maximum number of outstanding marks; further iterations are not measured.
    private static final int MARKS_MAX = 65_536;

    private final Map<EntryStage, Histogram.Recorder> recorders = new EnumMap<>(EntryStage.class);
    private final Map<EntryStage, ArrayDeque<Mark>> marks = new EnumMap<>(EntryStage.class);
    private volatile boolean isOn;

    /// When entries were last applied, so that the event loop need not wake up to measure it.
    private volatile long appliedAt;

    private long markedIndex;
    private long markedTerm;

    /// `entries` entries up to `lastIndex` were accepted at `time`.
    private record Mark(long lastIndex, long entries, long time) {}

    /// The entries that one iteration appended to the log.
    ///
    /// @param offeredAt when the first local proposal arrived; [Long#MAX_VALUE] if unknown
    /// @param takenAt when the event loop accepted them
    public record Batch(long offeredAt, long takenAt) {}

    StageTimer() {
        for (var stage : EntryStage.values()) {
            recorders.put(stage, new Histogram.Recorder());
            if (stage != EntryStage.PROPOSED) {
                marks.put(stage, new ArrayDeque<>());
            }
        }
    }

    // ---- On any thread ----

    public boolean isOn() {
        return isOn;
    }

    public void set(boolean isOn) {
        this.isOn = isOn;
    }

    public Map<EntryStage, Histogram> histograms() {
        var shown = new EnumMap<EntryStage, Histogram>(EntryStage.class);
        recorders.forEach((stage, recorder) -> shown.put(stage, recorder.histogram()));
        return shown;
    }

    /// Records the time of the last run of the apply lane.
    public void onApplied(long now) {
        if (isOn) {
            appliedAt = now;
        }
    }

    // ---- On the event loop ----

    /// Ends the iteration that began at `now`, in which this leader appended `batch`.
    void onIteration(RaftState state, boolean isLeader, Batch batch, long now) {
        if (!isOn || !isLeader || state.term() != markedTerm) {
            marks.values().forEach(ArrayDeque::clear);
            markedTerm = isOn && isLeader ? state.term() : 0;
            markedIndex = state.lastEntry().index();
            return;
        }
        var last = state.lastEntry().index();
        if (last > markedIndex) {
            var mark = new Mark(last, last - markedIndex, batch.takenAt());
            markedIndex = last;
            if (batch.offeredAt() != Long.MAX_VALUE) {
                record(EntryStage.PROPOSED, now - batch.offeredAt(), mark.entries());
            }
            for (var waiting : marks.values()) {
                if (waiting.size() < MARKS_MAX) {
                    waiting.add(mark);
                }
            }
        }
        pass(EntryStage.APPENDED, state.log().durableIndex(), now);
        pass(EntryStage.COMMITTED, state.log().commitIndex(), now);
        pass(EntryStage.APPLIED, state.log().appliedIndex(), appliedAt);
    }

    private void pass(EntryStage stage, long index, long time) {
        var waiting = marks.get(stage);
        while (waiting != null && !waiting.isEmpty() && waiting.getFirst().lastIndex() <= index) {
            var mark = waiting.removeFirst();
            record(stage, Math.max(0, time - mark.time()), mark.entries());
        }
    }

    private void record(EntryStage stage, long nanos, long entries) {
        var recorder = recorders.get(stage);
        if (recorder != null) {
            recorder.record(nanos, entries);
        }
    }
}
