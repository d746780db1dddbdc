package io.balsa.raft.node.apply;

import io.balsa.raft.RaftException;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.node.apply.PendingRequest.Command;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.function.Consumer;

/// The local callers whose commands are in the log but not yet applied. Runs on the apply lane
/// only.
///
/// Callers are kept in runs, as they were proposed, to sustain a million commands/s. The runs
/// arrive in order unless the leader changes.
final class CommandsAwaitingApply<R> {
    /// Ordered by their first index.
    @SuppressWarnings("JdkObsolete") // Runs are also added and removed in the middle.
    private final LinkedList<Run<R>> runs = new LinkedList<>();

    private long lastIndex = Long.MAX_VALUE;

    /// Callers with consecutive entries; null where the future is already complete.
    private record Run<R>(EntryId first, List<@Nullable Command<R>> callers) {
        long end() {
            return first.index() + callers.size();
        }

        @Nullable Command<R> remove(long index) {
            return callers.set((int) (index - first.index()), null);
        }

        void remove(long from, long end, Consumer<Command<R>> removed) {
            for (var at = Math.max(from, first.index()); at < Math.min(end, end()); at++) {
                var caller = remove(at);
                if (caller != null) {
                    removed.accept(caller);
                }
            }
        }
    }

    /// Adds `callers`, whose commands are the entries from `first` on. Fails those at or before
    /// `applied`, or of an earlier term, because their results are no longer available.
    void add(EntryId first, List<Command<R>> callers, EntryId applied) {
        var run = new Run<>(first, new ArrayList<@Nullable Command<R>>(callers));
        run.remove(first.index(), applied.index() + 1, CommandsAwaitingApply::failUnknown);
        if (first.term() < applied.term()) {
            run.remove(first.index(), run.end(), CommandsAwaitingApply::supersede);
        } else if (run.end() > applied.index() + 1) {
            runs.forEach(other ->
                    other.remove(first.index(), run.end(), CommandsAwaitingApply::failReplaced));
            insert(run);
            if (run.end() > lastIndex) {
                end(lastIndex);
            }
        }
    }

    /// Nothing after `index` will be applied.
    void end(long index) {
        lastIndex = index;
        runs.forEach(run -> run.remove(index + 1, run.end(), CommandsAwaitingApply::failRemoved));
    }

    private void insert(Run<R> run) {
        var place = runs.listIterator(runs.size());
        while (place.hasPrevious()) {
            if (place.previous().first().index() <= run.first().index()) {
                place.next();
                break;
            }
        }
        place.add(run);
    }

    /// The caller whose command is the applied entry `id`; null if there is none. Fails earlier
    /// callers, because their results are unknown here.
    @Nullable Command<R> take(EntryId id) {
        if (runs.isEmpty()) {
            return null;
        }
        while (!runs.isEmpty() && runs.getFirst().end() <= id.index()) {
            runs.removeFirst().remove(0, id.index(), CommandsAwaitingApply::failUnknown);
        }
        for (var run : runs) {
            if (run.first().index() > id.index()) {
                return null;
            }
            var caller = run.end() > id.index() ? run.remove(id.index()) : null;
            if (caller != null && run.first().term() == id.term()) {
                return caller;
            }
            if (caller != null) {
                supersede(caller);
            }
        }
        return null;
    }

    /// A snapshot covers everything up to `index`, so the results of these commands are unknown
    /// here.
    void skipThrough(long index) {
        for (Iterator<Run<R>> each = runs.iterator(); each.hasNext(); ) {
            var run = each.next();
            run.remove(run.first().index(), index + 1, CommandsAwaitingApply::failUnknown);
            if (run.end() <= index + 1) {
                each.remove();
            }
        }
    }

    /// Terms never decrease along the log, so no command of an earlier term will be applied any
    /// more, even at a later index.
    void enter(long term) {
        for (Iterator<Run<R>> each = runs.iterator(); each.hasNext(); ) {
            var run = each.next();
            if (run.first().term() < term) {
                run.remove(run.first().index(), run.end(), CommandsAwaitingApply::supersede);
                each.remove();
            }
        }
    }

    /// Removes all waiting callers and passes them to `consumer`.
    void drain(Consumer<Command<R>> consumer) {
        runs.forEach(run -> run.remove(run.first().index(), run.end(), consumer));
        runs.clear();
    }

    private static <R> void failUnknown(Command<R> caller) {
        caller.fail(
                new RaftException.OutcomeUnknown(
                        "the result is unknown because this member has already applied"
                                + " past the command's index; the command may have been applied"));
    }

    /// Two leaders may have used the same index, and either command may still be committed.
    private static <R> void failReplaced(Command<R> caller) {
        caller.fail(
                new RaftException.OutcomeUnknown(
                        "the leader changed before the command was committed; it may or"
                                + " may not be applied"));
    }

    static <R> void failRemoved(Command<R> caller) {
        caller.fail(
                new RaftException.OutcomeUnknown(
                        "this member was removed from its group before it learned the"
                                + " outcome of the command; try another member"));
    }

    static <R> void supersede(Command<R> caller) {
        caller.fail(
                new RaftException.Superseded(
                        "the leader changed before the command was committed; it was not"
                                + " applied and can be retried"));
    }
}
