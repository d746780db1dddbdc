package io.balsa.raft.node.apply;

import io.balsa.raft.RaftException;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.apply.PendingRequest.Command;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.spi.Entry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Commands that were forwarded to a leader which was replaced before it responded. Runs on the
/// apply lane, except for the search.
///
/// Only the leader of that term can have appended them. Once an entry of a later term is applied,
/// the entries of that term are final: a command that is not among them was not applied and never
/// will be, so its caller can safely retry it. A command that is among them stays in doubt, because
/// another caller may have proposed the same bytes.
final class CommandsInDoubt<R> {
    private static final Logger LOG = LoggerFactory.getLogger(CommandsInDoubt.class);

    /// The search delays other reads of the log. It usually covers only those that were in flight.
    private static final long SEARCH_BYTES_MAX = 32 << 20;

    private static final long READ_BYTES_MAX = 1 << 20;

    private final CommittedLog log;
    private final Executor logReader;
    private final Executor replies;
    private final SortedMap<Long, OfTerm<R>> byTerm = new TreeMap<>();

    /// Commands whose entries, if there are any, follow `afterIndex`.
    private record OfTerm<R>(long afterIndex, List<Command<R>> callers) {
        OfTerm<R> plus(OfTerm<R> more) {
            callers.addAll(more.callers);
            return new OfTerm<>(Math.min(afterIndex, more.afterIndex), callers);
        }
    }

    /// @param logReader runs the search
    /// @param replies fails the futures
    CommandsInDoubt(CommittedLog log, Executor logReader, Executor replies) {
        this.log = log;
        this.logReader = logReader;
        this.replies = replies;
    }

    void add(long term, long afterIndex, List<Command<R>> callers) {
        byTerm.merge(term, new OfTerm<>(afterIndex, new ArrayList<>(callers)), OfTerm::plus);
    }

    boolean isEmpty() {
        return byTerm.isEmpty();
    }

    /// Fails the commands of the terms before that of `applied`, each with its outcome.
    void resolve(EntryId applied) {
        while (!byTerm.isEmpty() && byTerm.firstKey() < applied.term()) {
            var first = byTerm.pollFirstEntry();
            logReader.execute(() -> {
                var absent = absent(first.getKey(), first.getValue(), applied.index());
                replies.execute(
                        () -> first.getValue().callers().forEach(caller -> fail(caller, absent)));
            });
        }
    }

    private void fail(Command<R> caller, Set<ByteBuffer> absent) {
        if (absent.contains(caller.command())) {
            CommandsAwaitingApply.supersede(caller);
        } else {
            caller.fail(
                    new RaftException.OutcomeUnknown(
                            "the leader changed before it responded; the command"
                                    + " may have been applied"));
        }
    }

    /// The commands that are certainly in no entry of `term`. None if entries are purged or
    /// unreadable, or if there are too many.
    private Set<ByteBuffer> absent(long term, OfTerm<R> commands, long appliedIndex) {
        var absent = new HashSet<ByteBuffer>();
        commands.callers().forEach(caller -> absent.add(caller.command()));
        var next = commands.afterIndex() + 1;
        for (var bytes = 0L; bytes < SEARCH_BYTES_MAX; ) {
            var entries = read(next, appliedIndex);
            if (entries.isEmpty()) {
                break;
            }
            for (var entry : entries) {
                if (entry.id().term() > term) {
                    return Set.copyOf(absent);
                }
                absent.remove(entry.payload());
                bytes += NodeLimits.ENTRY_BYTES + entry.payloadBytes();
            }
            next += entries.size();
        }
        return Set.of();
    }

    private List<Entry> read(long firstIndex, long lastIndex) {
        try {
            return log.read(firstIndex, lastIndex, READ_BYTES_MAX);
        } catch (IOException failure) {
            LOG.warn("cannot look for forwarded commands in the log: {}", failure.getMessage());
            return List.of();
        }
    }

    /// Removes all waiting callers and passes them to `consumer`.
    void drain(Consumer<Command<R>> consumer) {
        byTerm.values().forEach(commands -> commands.callers().forEach(consumer));
        byTerm.clear();
    }
}
