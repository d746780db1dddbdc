package io.balsa.raft.core;

import static io.balsa.base.check.Check.check;

import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.DiskState;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/// The state that a member has in every role: ballot, log, commit index and time. All changes go
/// through this class, so that the outbox sees each of them.
final class CoreState {

    /// Earlier than every other time.
    static final long NEVER = Long.MIN_VALUE;

    private final RaftConfig config;
    private final CampaignPolicy campaignPolicy;
    private final RaftLog log;
    private final Durability durability;
    private final SnapshotInstallation installation = new SnapshotInstallation();
    private final Outbox outbox;
    private final OwnLogTrust ownLogTrust;

    /// Members that an operator has readmitted although they lost entries. Only a leader uses this,
    /// but it outlives a term because the same member may be reelected.
    private final SortedSet<MemberId> allowedReverts = new TreeSet<>();

    private Ballot ballot;
    private long commit;
    private long now = NEVER;
    private long freshNumber;
    private RoleState roleState;
    private Switches switches = Switches.ON;
    private DiskState disk = DiskState.WRITABLE;
    private Readiness readiness;
    private long heardAt = NEVER;

    CoreState(
            RaftConfig config, PersistedState persisted, EntrySizes sizes, RandomGenerator random) {
        this.config = config;
        campaignPolicy = new CampaignPolicy(this, random);
        ballot = persisted.ballot();
        log = new RaftLog(persisted, sizes);
        commit = persisted.commitIndex();
        check(commit <= log.lastIndex(), "the applied entries are in the log");
        durability = new Durability(ballot, log.lastIndex());
        outbox = new Outbox(ballot, commit);
        roleState = FollowerState.unstarted();
        freshNumber = random.nextLong() >>> 8;
        ownLogTrust = new OwnLogTrust(this);
        readiness = new Readiness(config.options().priority(), true, true);
    }

    RaftConfig config() {
        return config;
    }

    MemberId self() {
        return config.self();
    }

    Timing timing() {
        return config.timing();
    }

    Outbox outbox() {
        return outbox;
    }

    Durability durability() {
        return durability;
    }

    SnapshotInstallation installation() {
        return installation;
    }

    OwnLogTrust ownLogTrust() {
        return ownLogTrust;
    }

    SortedSet<MemberId> allowedReverts() {
        return allowedReverts;
    }

    RaftLog log() {
        return log;
    }

    Membership membership() {
        return log.memberships().effective().membership();
    }

    MembershipEntry effectiveMembership() {
        return log.memberships().effective();
    }

    MembershipEntry committedMembership() {
        return log.memberships().committed(commit);
    }

    /// The addresses of other members, including former ones.
    SortedMap<MemberId, String> addresses() {
        return log.memberships().addresses();
    }

    CampaignPolicy campaignPolicy() {
        return campaignPolicy;
    }

    /// The leader of this term, if this member knows it.
    @Nullable MemberId leader() {
        return roleState.leader();
    }

    Ballot ballot() {
        return ballot;
    }

    long term() {
        return ballot.term();
    }

    long commit() {
        return commit;
    }

    long now() {
        return now;
    }

    RoleState roleState() {
        return roleState;
    }

    /// When this member last heard from a leader.
    long heardAt() {
        return heardAt;
    }

    /// Records that a leader was alive at `time`.
    void recordLeaderContact(long time) {
        heardAt = Math.max(heardAt, Math.min(time, now));
    }

    Switches switches() {
        return switches;
    }

    void set(Switches switches) {
        this.switches = switches;
        readiness =
                new Readiness(
                        readiness.priority(), applies(), switches.promote(), readiness.roomBytes());
    }

    Readiness readiness() {
        return readiness;
    }

    /// Whether this member's state machine keeps up.
    boolean applies() {
        return readiness.applies();
    }

    void setApplies(boolean applies) {
        readiness =
                new Readiness(
                        readiness.priority(), applies, switches.promote(), readiness.roomBytes());
    }

    void setRoom(long bytes) {
        check(bytes >= 0, "room is not negative");
        readiness = new Readiness(readiness.priority(), applies(), switches.promote(), bytes);
    }

    DiskState disk() {
        return disk;
    }

    /// Whether this member's disk accepts writes.
    boolean canWrite() {
        return disk == DiskState.WRITABLE;
    }

    /// Whether a crash would preserve the term and the vote.
    boolean isBallotDurable() {
        return ballot.hasSameTermAndVote(durability.ballot());
    }

    /// Whether committed entries are applied before this member's disk has them. A full disk would
    /// have no room for their effects either. A sole voter commits only what is on its disk, except
    /// in a forced recovery.
    boolean runsAhead() {
        return config.runsAhead()
                && disk != DiskState.FULL
                && !installation.isInProgress()
                && !membership().isQuorum(List.of(self()));
    }

    void set(DiskState disk) {
        this.disk = disk;
    }

    /// A number larger than all earlier ones since this start, and almost certainly distinct from
    /// those used before a restart.
    long freshNumber() {
        return ++freshNumber;
    }

    void passTime(long now) {
        check(now >= this.now, "time never goes backwards");
        this.now = now;
    }

    void vote(long term, @Nullable MemberId candidate) {
        check(term >= ballot.term(), "terms never decrease");
        check(
                term > ballot.term()
                        || ballot.votedFor() == null
                        || ballot.votedFor().equals(candidate),
                "one vote per term");
        var next = new Ballot(term, candidate, ballot.unproven(), ballot.lost());
        if (term > ballot.term()) {
            outbox.forgetAcknowledgements();
        }
        ballot = next;
    }

    /// Sets whether this member has everything that it ever acknowledged.
    void prove(boolean proven) {
        ballot = ballot.proven(proven);
    }

    /// The `unprovenId` in this member's responses.
    long unprovenId() {
        return ownLogTrust.unprovenId();
    }

    void become(RoleState next) {
        roleState.leave();
        roleState = next;
    }

    /// Appends `count` entries of the current term with `bytes` of payload in total, and returns
    /// the first.
    EntryId append(int count, long bytes) {
        return log.append(term(), count, bytes);
    }

    /// Bootstraps a group: the initial membership becomes entry 1 of term 1. That term never has a
    /// leader, so all initial voters write the same entry, and bootstrapping is idempotent.
    void begin(Membership membership) {
        check(log.lastIndex() == 0, "a group is bootstrapped once");
        if (term() == 0) {
            vote(1, null);
        }
        configure(1, membership);
    }

    /// Appends a membership, which takes effect immediately (§6).
    void configure(Membership membership) {
        check(
                committedMembership().equals(effectiveMembership()),
                "one membership change at a time (§6)");
        configure(term(), membership);
    }

    private void configure(long term, Membership membership) {
        outbox.emit(new Effect.Configure(log.append(term, membership), membership));
    }

    /// Appends the entries of `slice`, whose previous entry is in the log. Truncates conflicting
    /// entries (§5.3).
    void adopt(LogSlice slice) {
        var difference = log.firstDifference(slice);
        if (difference > slice.lastIndex()) {
            return;
        }
        if (difference <= log.lastIndex()) {
            truncateAfter(difference - 1);
        }
        log.append(slice);
    }

    /// Replaces the whole log with a snapshot. Committed entries stay on disk until the snapshot is
    /// durable.
    void install(SnapshotMetadata snapshot) {
        check(snapshot.last().index() > commit, "a snapshot never rolls a member back (§7)");
        var superseded = installation.begin(snapshot);
        if (superseded != null) {
            outbox.emit(new Effect.DiscardSnapshot(superseded));
        }
        durability.truncateAfter(commit);
        log.reset(snapshot);
        commit = snapshot.last().index();
    }

    /// Removes the entries up to `index`, inclusive. A snapshot on disk contains them.
    void purge(long index) {
        check(index <= commit, "only committed entries are purged");
        log.purge(index);
        outbox.emit(new Effect.Purge(log.base()));
    }

    private void truncateAfter(long index) {
        check(index >= commit, "committed entries are never truncated (§5.4)");
        log.truncateAfter(index);
        durability.truncateAfter(index);
    }

    /// Increases the commit index. Never decreases it.
    boolean commit(long index) {
        check(index <= log.lastIndex(), "only entries in the log are committed");
        if (index <= commit) {
            return false;
        }
        commit = index;
        return true;
    }
}
