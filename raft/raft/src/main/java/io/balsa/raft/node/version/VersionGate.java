package io.balsa.raft.node.version;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.core.Charter;
import io.balsa.raft.log.CharterFormat;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerMessage.Label;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.spi.Entry;

import java.util.Collection;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Knows which group a member belongs to, and which formats all of its members support.
/// Thread-safe.
///
/// **Labels.** Every message has a [Label] with the sender's versions, and with the identity of its
/// group once the sender knows that ([LabelledTransport]).
///
/// **The charter.** A new leader that has just heard from all members, and only from those that
/// support [Charter#VERSION], proposes a [Charter] in the first entry of its term. The first
/// election of a group needs all voters, so a new group usually has its charter in entry 2. In an
/// upgraded group, the leader begins a new term for it. Charters are only at the starts of terms,
/// because a member that restarts then finds them without reading its whole log ([StoredCharter]).
///
/// **Invariants.**
///
/// - [#charter] is committed. So all members that know an identity know the same, and a member may
///   ignore every sender that names another. A sender that names none may be a member that lags.
/// - Nothing is written in a format that is newer than [#charter]. Before a charter reaches a disk,
///   older builds are locked out of it, since they would drop the charter from their snapshots.
/// - A group that has a charter ignores members that do not support its version.
public final class VersionGate {
    /// The senders whose labels are kept. Not all of them need to be members.
    private static final int SENDERS_MAX = 1_024;

    private final RaftSetup<?> setup;

    /// The latest label of each sender. Once the charter is up to date, only those of a
    /// [PeerMessage.VersionCheck], so that other messages cost nothing.
    private final Map<MemberId, Heard> heard = new ConcurrentHashMap<>(0);

    private volatile Charter charter = Charter.NONE;
    private volatile Label label;

    /// The latest term whose first entry this process has applied.
    private volatile long appliedTerm;

    /// When the leader next considers a new term. Confined to the event loop.
    private long renewAt = Long.MIN_VALUE;

    private record Heard(Label label, long at) {}

    /// @param committed what the member's disk shows to be committed
    public VersionGate(RaftSetup<?> setup, Charter committed) {
        this.setup = setup;
        label = labelFor(Charter.NONE);
        adopt(committed);
    }

    /// The latest charter that this member knows to be committed.
    public Charter charter() {
        return charter;
    }

    Label label() {
        return label;
    }

    private Label labelFor(Charter known) {
        return new Label(known.identity(), Charter.VERSION, setup.versions().application());
    }

    // ---- What is committed ----

    /// Takes note of the first entry of a term, when it is applied.
    public void onTermStart(Entry blank) {
        var proposed = CharterFormat.proposedBy(blank);
        if (proposed != null) {
            adopt(proposed);
        }
        appliedTerm = blank.id().term();
    }

    /// Takes note of a charter that is committed, such as that of a snapshot.
    ///
    /// @throws IllegalStateException if this build does not support it
    public synchronized void adopt(Charter committed) {
        if (committed.version() > Charter.VERSION) {
            throw new IllegalStateException(
                    ("the group uses version %d of Balsa's formats, but this member supports"
                                    + " version %d: upgrade it")
                            .formatted(committed.version(), Charter.VERSION));
        }
        var next = charter.then(committed);
        if (!next.equals(charter)) {
            check(next.identity() != Charter.NO_IDENTITY, "a charter has an identity");
            charter = next;
            label = labelFor(next);
        }
    }

    // ---- What the others support ----

    boolean isTooOld(Label sender) {
        return sender.libraryVersion() < charter.version();
    }

    void onMessage(MemberId from, Label sender, PeerMessage body) {
        if (!isUpToDate() || body instanceof PeerMessage.VersionCheck) {
            if (heard.size() >= SENDERS_MAX) {
                heard.clear();
            }
            heard.put(from, new Heard(sender, now()));
        }
    }

    /// Those of `members` whose application is not known to have `version`, by what they have sent
    /// since `sinceNanos`.
    public SortedSet<MemberId> below(int version, Collection<MemberId> members, long sinceNanos) {
        return lacking(members, sinceNanos, each -> each.applicationVersion() >= version);
    }

    /// Whether all `members` have sent a label since `sinceNanos`.
    public boolean hasHeardFrom(Collection<MemberId> members, long sinceNanos) {
        return lacking(members, sinceNanos, any -> true).isEmpty();
    }

    private SortedSet<MemberId> lacking(
            Collection<MemberId> members, long sinceNanos, Predicate<Label> suffices) {
        var lacking = new TreeSet<MemberId>();
        for (var member : members) {
            var last =
                    member.equals(setup.member())
                            ? new Heard(label, sinceNanos)
                            : heard.get(member);
            if (last == null || last.at < sinceNanos || !suffices.test(last.label)) {
                lacking.add(member);
            }
        }
        return lacking;
    }

    // ---- On the leader's event loop ----

    /// Whether the group already uses the newest formats.
    public boolean isUpToDate() {
        return charter.version() == Charter.VERSION;
    }

    /// The first entry of a term that this member leads.
    ///
    /// @param members all that the committed or a later membership has
    /// @param leadership a random number
    public Entry firstEntry(EntryId id, Supplier<Collection<MemberId>> members, long leadership) {
        return !isUpToDate()
                        && leadership != Charter.NO_IDENTITY
                        && allSupportIt(members.get(), setup.timing().electionMaxNanos())
                ? CharterFormat.entry(id, new Charter(leadership, Charter.VERSION))
                : Entry.blank(id, leadership);
    }

    /// Whether the leader of `term` should begin a new term now, to propose a charter. It waits
    /// until it has applied all earlier terms, which may have one.
    public boolean takeNewTerm(long term, Supplier<Collection<MemberId>> members) {
        var timing = setup.timing();
        if (appliedTerm != term || now() < renewAt) {
            return false;
        }
        var isDue = allSupportIt(members.get(), timing.electionMinNanos());
        renewAt = now() + (isDue ? timing.electionMaxNanos() : timing.heartbeatNanos());
        return isDue;
    }

    /// A member that has been silent for longer may be going back to an older build.
    private boolean allSupportIt(Collection<MemberId> members, long silenceNanosMax) {
        return lacking(
                        members,
                        now() - silenceNanosMax,
                        each -> each.libraryVersion() >= Charter.VERSION)
                .isEmpty();
    }

    private long now() {
        return setup.environment().runtime().now();
    }
}
