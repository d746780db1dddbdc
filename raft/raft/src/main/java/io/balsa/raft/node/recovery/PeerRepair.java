package io.balsa.raft.node.recovery;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.Charter;
import io.balsa.raft.core.Timing;
import io.balsa.raft.data.Damage;
import io.balsa.raft.data.Inventory;
import io.balsa.raft.data.LogRepair;
import io.balsa.raft.data.PeerData;
import io.balsa.raft.data.Remedy;
import io.balsa.raft.log.repair.PlannedRepair;
import io.balsa.raft.log.repair.RecoveryRules;
import io.balsa.raft.log.repair.StoredMember;
import io.balsa.raft.log.repair.StoredMember.Content;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.RepairMessage;
import io.balsa.raft.node.MemberLogger;
import io.balsa.raft.spi.CorruptLogException;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/// Takes a member from damaged stores to intact ones, by the [RecoveryRules] and with the help of
/// its peers. Meanwhile it lends them what it has. Blocks on the disk. Not thread-safe.
///
///     Asking ──── a member can send it all: quarantine ────► Intact
///      ▲  └─ all entries exist somewhere ─► Restoring ──────────┘
///      └───────── a request fails or times out ──┘
///
/// It stores nothing about its progress: after a crash, the stores are inspected again.
public final class PeerRepair implements Closeable {
    /// How long it waits for a part of the log, in minimum election timeouts. The other member may
    /// have to scan a segment.
    private static final int RESPONSE_TIMEOUT_ELECTIONS = 10;

    /// Bounds the senders that it asks although its membership does not name them.
    private static final int PEERS_MAX = 64;

    private final Setup setup;
    private final StoredMember stored;
    private final Set<MemberId> peers = new TreeSet<>();
    private Content content = new Content(Membership.NONE, null);
    private RepairLink link;
    private State state = new Intact();

    /// The member to repair.
    ///
    /// @param hasContacts whether its configuration names other processes
    /// @param contacts the other members among those, if it knows their ids
    /// @param borrowsSnapshots false if a snapshot is useless without the state machine's files
    public record Setup(
            MemberId self,
            boolean hasContacts,
            Set<MemberId> contacts,
            Timing timing,
            boolean borrowsSnapshots,
            BiConsumer<MemberId, PeerMessage> link,
            MemberLogger log) {}

    private sealed interface State {}

    /// The stores are open, and the member may start.
    private record Intact() implements State {}

    /// @param reports the responses since it last asked
    /// @param askAt when it asks again
    private record Asking(Damage damage, SortedMap<MemberId, PeerData> reports, long askAt)
            implements State {}

    private record Restoring(PlannedRepair repair, LogRepair.Request request, long timeoutAt)
            implements State {}

    public PeerRepair(Setup setup, StoredMember stored) {
        this.setup = setup;
        this.stored = stored;
        link = new RepairLink(Charter.NO_IDENTITY, setup.link);
    }

    /// Inspects the stores, and repairs what needs no other member. Sends nothing.
    ///
    /// @throws CorruptLogException if they are damaged, and no other member has the data. Nothing
    ///   is changed then
    public void begin(long now) throws IOException {
        inspect(now, now);
        if (state instanceof Asking asking) {
            setup.log.warn(
                    "member {}: {} It starts once the other members have shown that they have"
                            + " the data",
                    setup.self,
                    asking.damage.what());
        }
    }

    /// Whether [StoredMember#release] may be called.
    public boolean isIntact() {
        return state instanceof Intact;
    }

    /// The latest membership that can be read.
    public Membership membership() {
        return content.membership();
    }

    /// When [#poll] is due.
    public long deadline() {
        return switch (state) {
            case Intact unused -> Long.MAX_VALUE;
            case Asking asking -> asking.askAt;
            case Restoring restoring -> restoring.timeoutAt;
        };
    }

    public void poll(long now) throws IOException {
        if (now < deadline()) {
            return;
        }
        if (state instanceof Asking asking) {
            state = new Asking(asking.damage, new TreeMap<>(), now + askingNanos());
            peers.forEach(peer -> link.send(peer, new RepairMessage.ReportRequest()));
        } else {
            retryLater("another member does not respond", now);
        }
    }

    private long askingNanos() {
        return setup.timing.electionMinNanos() / 2;
    }

    /// Takes any message for the member.
    public void onMessage(MemberId from, PeerMessage message, long now) throws IOException {
        if (isIntact() || link.isForeign(message)) {
            return;
        }
        if (!(message.body() instanceof PeerMessage.Repair(var repair))) {
            onCall(from, message, now);
        } else if (repair instanceof RepairMessage.Request) {
            lend(from, message);
        } else if (state instanceof Asking asking
                && repair instanceof RepairMessage.Report report) {
            if (peers.contains(from)) {
                asking.reports.put(from, peer(from, report));
                decide(asking, now);
            }
        } else if (state instanceof Restoring restoring
                && restoring.request.source().equals(from.toString())) {
            onResponse(restoring, repair, now);
        }
    }

    /// A leader or a candidate may be a member that the damage has hidden. One of Balsa 0.1.0 sends
    /// no report, and is taken for a source as it takes others.
    private void onCall(MemberId from, PeerMessage message, long now) throws IOException {
        if (!(message.body() instanceof PeerMessage.Protocol protocol && protocol.isCall())) {
            return;
        }
        if (PeerMessage.Label.of(message).libraryVersion() == Charter.FIRST_VERSION) {
            quarantine(now);
        } else if (peers.size() < PEERS_MAX) {
            peers.add(from);
        }
    }

    private void lend(MemberId to, PeerMessage request) {
        var intact = requireNonNull(content.damage()).intact();
        new RepairServer(
                        link,
                        content.membership(),
                        () -> new RepairMessage.Report(null, EntryId.NONE, 0, intact),
                        stored.lender(),
                        position -> stored.lendSnapshot(position, null))
                .serve(to, request);
    }

    private PeerData peer(MemberId member, RepairMessage.Report report) {
        var inventory = report.inventory();
        return new PeerData(
                member.toString(),
                report.leader(),
                report.last(),
                report.commitIndex(),
                inventory == null || setup.borrowsSnapshots
                        ? inventory
                        : new Inventory(inventory.spans(), null));
    }

    /// Gives up what is damaged, on the word of an operator. The ballot records the loss.
    public void quarantine(long now) throws IOException {
        var damage = content.damage();
        if (damage != null) {
            stored.quarantine(damage);
            inspect(now, now);
        }
    }

    private void inspect(long now, long askAt) throws IOException {
        content = stored.inspect(false);
        var damage = content.damage();
        if (damage == null) {
            state = new Intact();
            return;
        }
        link = new RepairLink(stored.identity(damage), setup.link);
        peers.addAll(setup.contacts);
        peers.addAll(content.membership().members());
        peers.remove(setup.self);
        var asking = new Asking(damage, new TreeMap<>(), askAt);
        state = asking;
        if (askAt <= now) {
            decide(asking, now);
        }
    }

    private void decide(Asking asking, long now) throws IOException {
        var rules =
                new RecoveryRules(
                        setup.self,
                        content.membership().voters(),
                        stored.record().committed(),
                        setup.hasContacts,
                        asking.damage);
        switch (rules.decide(List.copyOf(asking.reports.values()))) {
            case Remedy.Quarantine unused -> quarantine(now);
            case Remedy.Restore(var plan) -> restore(() -> stored.restore(plan), now);
            case Remedy.Wait unused -> {}
            case Remedy.Stop unused ->
                    throw new CorruptLogException(
                            asking.damage.what(),
                            " Nothing was changed, because no other member has the data. Keep the"
                                    + " data directory, and create a new group from an exported"
                                    + " snapshot.");
        }
    }

    /// A response to an earlier request is ignored.
    private void onResponse(Restoring restoring, RepairMessage response, long now)
            throws IOException {
        var repair = restoring.repair;
        if (restoring.request instanceof LogRepair.ForEntries request
                && response instanceof RepairMessage.Entries(var entries)
                && entries.getFirst().id().equals(request.first())) {
            restore(() -> repair.acceptEntries(entries), now);
        } else if (restoring.request instanceof LogRepair.ForSnapshot request
                && response instanceof RepairMessage.SnapshotBytes(var position, var bytes)
                && position == request.position()) {
            restore(() -> repair.acceptSnapshot(bytes.duplicate()), now);
        }
    }

    /// Begins a repair, or passes a response to it.
    private interface Progress {
        PlannedRepair make() throws IOException;
    }

    private void restore(Progress progress, long now) throws IOException {
        try {
            var repair = progress.make();
            var request = repair.advance();
            if (request != null) {
                var timeout = RESPONSE_TIMEOUT_ELECTIONS * setup.timing.electionMinNanos();
                state = new Restoring(repair, request, now + timeout);
                link.send(MemberId.of(Long.parseLong(request.source())), message(request));
                return;
            }
        } catch (IOException failure) {
            retryLater(String.valueOf(failure.getMessage()), now);
            return;
        }
        inspect(now, now + askingNanos());
        if (isIntact()) {
            setup.log.warn(
                    "member {} has restored its log from what was intact on any member",
                    setup.self);
        }
    }

    private static RepairMessage message(LogRepair.Request request) {
        return switch (request) {
            case LogRepair.ForEntries entries ->
                    new RepairMessage.EntriesRequest(entries.first(), entries.lastIndex());
            case LogRepair.ForSnapshot snapshot ->
                    new RepairMessage.SnapshotBytesRequest(snapshot.position());
        };
    }

    private void retryLater(String reason, long now) throws IOException {
        setup.log.warn("member {} cannot restore its log yet: {}", setup.self, reason);
        inspect(now, now + askingNanos());
    }

    @Override
    public void close() {
        stored.close();
    }
}
