package io.balsa.server.features.tracing;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.codec.CommandFormat.TraceContext;
import io.balsa.raft.metrics.MemberObserver;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.spi.Entry;
import io.opentelemetry.api.trace.Tracer;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Creates the spans of entries on one member, from its disk to its state machine.
final class EntrySpans implements MemberObserver {
    /// If more entries are between disk and state machine, further ones are not traced.
    private static final int FOLLOWED_MAX = 10_000;

    private final Tracer tracer;

    /// When the write of each entry began, by index; and when the member learned that entries are
    /// committed, by the last index.
    private final TreeMap<Long, Long> begun = new TreeMap<>();

    private final TreeMap<Long, Long> commits = new TreeMap<>();
    private long applyBegun;

    /// In Unix nanoseconds.
    private record Period(long from, long to) {}

    EntrySpans(Tracer tracer) {
        this.tracer = tracer;
    }

    @Override
    public void onWritten(List<Entry> entries, long nanos) {
        var now = now();
        for (var entry : entries) {
            var trace = trace(entry);
            if (trace != null) {
                emit("appended", trace, entry.id(), new Period(now - nanos, now));
                remember(begun, entry.id().index(), now - nanos);
            }
        }
    }

    @Override
    public void onCommitted(long index) {
        remember(commits, index, now());
    }

    @Override
    public void onApply(EntryId id) {
        applyBegun = now();
    }

    @Override
    public void onApplied(Entry entry) {
        var committing = passed(entry.id().index());
        var trace = trace(entry);
        if (trace != null) {
            emit("committed", trace, entry.id(), committing);
            emit("applied", trace, entry.id(), new Period(applyBegun, now()));
        }
    }

    /// The current time in Unix nanoseconds.
    private static long now() {
        return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now());
    }

    private static @Nullable TraceContext trace(Entry entry) {
        return entry.kind() == Entry.Kind.COMMAND ? CommandFormat.trace(entry.payload()) : null;
    }

    private synchronized void remember(NavigableMap<Long, Long> times, long index, long time) {
        times.put(index, time);
        if (times.size() > FOLLOWED_MAX) {
            times.pollFirstEntry();
        }
    }

    /// The time from the write of the entry until this member knew that it is committed. A leader
    /// may know that before its own disk is done; then the time is zero. Earlier entries are
    /// removed.
    private synchronized Period passed(long index) {
        var commit = commits.ceilingEntry(index);
        var committed = commit == null ? applyBegun : Math.min(commit.getValue(), applyBegun);
        var from = begun.getOrDefault(index, committed);
        begun.headMap(index, true).clear();
        commits.headMap(index, false).clear();
        return new Period(Math.min(from, committed), committed);
    }

    private void emit(String name, TraceContext trace, EntryId id, Period period) {
        tracer.spanBuilder(name)
                .setParent(TraceContexts.unpack(trace))
                .setStartTimestamp(period.from, TimeUnit.NANOSECONDS)
                .setAttribute("raft.index", id.index())
                .setAttribute("raft.term", id.term())
                .startSpan()
                .end(period.to, TimeUnit.NANOSECONDS);
    }
}
