package io.balsa.raft.core;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.core.Effect.LogChange;
import io.balsa.raft.core.Effect.Persist;
import io.balsa.raft.core.Effect.Send;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.MemberId;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// Collects the effects of a batch of events, and decides which of them must wait for the disk.
/// This is the only place that enforces durability.
final class Outbox {
    /// Results for callers and new entries, in order. All other effects follow them.
    private List<Effect> emitted = new ArrayList<>();

    private final List<Send> sends = new ArrayList<>();

    /// The acknowledgement for each leader. A later one subsumes the earlier ones.
    private final SortedMap<MemberId, Message.Appended> appended = new TreeMap<>();

    private Ballot written;
    private long committed;

    Outbox(Ballot written, long committed) {
        this.written = written;
        this.committed = committed;
    }

    void emit(Effect effect) {
        emitted.add(effect);
    }

    /// Sends the message immediately, unless it needs a ballot that is not durable yet.
    void send(MemberId to, Message message) {
        sends.add(new Send(to, message));
    }

    /// Sends the message once the ballot and the acknowledged entries are durable.
    void send(MemberId to, Message.Appended message) {
        appended.merge(
                to,
                message,
                (a, b) ->
                        new Message.Appended(
                                b.term(),
                                Math.max(a.matched(), b.matched()),
                                Math.max(a.stamp(), b.stamp()),
                                b.unprovenId(),
                                b.readiness()));
    }

    /// Drops acknowledgements for a leader of an earlier term, because the entries may have been
    /// truncated. Messages that notify a stale leader are kept.
    void forgetAcknowledgements() {
        appended.clear();
        sends.removeIf(send ->
                send.message() instanceof Message.Acknowledgement response
                        && response.matched() > 0);
    }

    /// All effects, in execution order.
    List<Effect> drain(CoreState state) {
        var effects = emitted;
        emitted = new ArrayList<>();
        var waiting = takeWaiting(state);
        var ballot = state.ballot().equals(written) ? null : state.ballot();
        var change = state.log().takeChange();
        if (ballot != null || change != null || !waiting.isEmpty()) {
            effects.add(persist(state, ballot, change, waiting));
        }
        sends.forEach(effects::add);
        sends.clear();
        addCommitted(state, effects);
        return effects;
    }

    /// Removes and returns the messages that must wait for the disk. If the disk is unwritable they
    /// are dropped, because they would pile up and go stale.
    private List<Send> takeWaiting(CoreState state) {
        var waiting = new ArrayList<Send>();
        var ballotIsDurable = state.isBallotDurable();
        if (!ballotIsDurable) {
            sends.removeIf(send -> needsBallot(send.message()) && waiting.add(send));
        }
        var canAcknowledge = ballotIsDurable && state.ownLogTrust().isDurable();
        appended.forEach((to, message) -> {
            var isDurable = canAcknowledge && message.matched() <= state.durability().index();
            (isDurable ? sends : waiting).add(new Send(to, message));
        });
        appended.clear();
        return state.canWrite() ? waiting : List.of();
    }

    /// A follower that cannot write its new term must still get entries and serve reads. These
    /// messages claim only that it has not voted in a later term, which no crash makes false.
    private static boolean needsBallot(Message message) {
        return switch (message) {
            case Message.Buffered unused -> false;
            case Message.Conflict unused -> false;
            case Message.RequestReadIndex unused -> false;
            case Message.HeartbeatResponse response -> response.matched() > 0;
            default -> true;
        };
    }

    /// The entries that can be applied. While a snapshot is being written there are none, because
    /// it must be restored first.
    private void addCommitted(CoreState state, List<Effect> effects) {
        var durable = state.durability().index();
        var restored = state.installation().finish(durable);
        if (restored != null) {
            committed = restored.last().index();
            effects.add(new Effect.Restore(restored));
        }
        var commit = state.commit() <= durable || state.runsAhead() ? state.commit() : durable;
        if (commit > committed && !state.installation().isInProgress()) {
            committed = commit;
            effects.add(new Effect.Commit(commit));
        }
    }

    private Persist persist(
            CoreState state,
            @Nullable Ballot ballot,
            @Nullable LogChange change,
            List<Send> waiting) {
        for (var send : waiting) {
            check(
                    !(send.message() instanceof Message.AppendEntries append)
                            || append.entries().length() == 0,
                    "a message that waits for the disk carries no entries");
        }
        written = state.ballot();
        var sequence = state.durability().begin(state.ballot(), state.log().lastIndex());
        var snapshot = state.installation().takeUnwritten();
        return new Persist(sequence, ballot, snapshot, change, waiting);
    }
}
