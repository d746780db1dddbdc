package io.balsa.raft.node.apply;

import io.balsa.raft.metrics.RaftCounter;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.net.PeerMessage.AppliedDigest;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.DivergedException;
import io.balsa.raft.node.MemberLogger;
import io.balsa.raft.node.NodeDriver;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.monitor.CounterRecorder;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/// Detects members whose applied entries or states differ. Members exchange digests of what they
/// have applied. A member that disagrees with a majority stops itself; no other member can stop it.
/// docs/design/consensus.md explains why.
///
/// Runs on the apply lane only, except [#receive].
public final class DivergenceCheck {
    /// Members compare digests after being idle for this long, for each member in the process: with
    /// many, a group may become idle after every command.
    static final long IDLE_NANOS = 200_000_000;

    private static final long IDLE_NANOS_MAX = 3_000_000_000L;

    /// The interval between further comparisons while idle: a message may have been lost, or a
    /// member may have started. There are none if the driver watches the peers.
    static final long REPEAT_NANOS = 10_000_000_000L;

    /// How many of their own digests the members of a process keep, for members that are behind.
    private static final int KEPT_DIGESTS_MAX = 1_024;

    private static final int KEPT_DIGESTS_PER_MEMBER_MIN = 16;

    /// How many received digests may be queued. Further ones are dropped.
    private static final int WAITING_DIGESTS_MAX = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger("io.balsa.raft");

    private record Arrived(MemberId from, AppliedDigest digest) {}

    /// This member's digest at an entry, and the conflicting digests of others.
    private record Checkpoint(AppliedDigest own, SortedMap<MemberId, AppliedDigest> others) {}

    private final MemberId self;
    private final NodeDriver driver;
    private final MemberLogger log;
    private final PeerTransport.Link link;
    private final Applier<?> applier;
    private final CounterRecorder counterRecorder;
    private final Queue<Arrived> arrived = new LinkedBlockingQueue<>(WAITING_DIGESTS_MAX);
    private final TreeMap<Long, Checkpoint> checkpoints = new TreeMap<>();
    private final Set<MemberId> divergedFrom = ConcurrentHashMap.newKeySet();
    private long seenIndex;
    private long deadline = Long.MAX_VALUE;
    private volatile boolean isClosed;

    public DivergenceCheck(
            RaftSetup<?> setup,
            PeerTransport.Link link,
            Applier<?> applier,
            CounterRecorder counterRecorder) {
        self = setup.member();
        driver = setup.environment().driver();
        log = setup.environment().logger(LOG);
        this.link = link;
        this.applier = applier;
        this.counterRecorder = counterRecorder;
        applier.onSpan(this::broadcast);
    }

    /// Queues a digest for [#run] to compare. Called on transport threads.
    public void receive(MemberId from, AppliedDigest digest) {
        var unused = arrived.offer(new Arrived(from, digest));
    }

    /// The members that disagree with this one. Can be called on any thread.
    public SortedSet<MemberId> divergedFrom() {
        return new TreeSet<>(divergedFrom);
    }

    /// Compares digests after a run of the apply lane. Returns the time of the next call.
    public long run(long now) {
        var next = arrived.poll();
        while (next != null && !isClosed) {
            compare(next.from(), next.digest());
            next = arrived.poll();
        }
        return isClosed ? Long.MAX_VALUE : broadcastWhenIdle(now);
    }

    private long broadcastWhenIdle(long now) {
        var index = applier.appliedIndex();
        if (index != seenIndex || !applier.isIntact()) {
            seenIndex = index;
            deadline = now + Math.min(IDLE_NANOS_MAX, driver.members() * IDLE_NANOS);
        } else if (now >= deadline) {
            broadcast(applier.digest());
            deadline = driver.watchesPeers() ? Long.MAX_VALUE : now + REPEAT_NANOS;
        }
        return deadline;
    }

    private void broadcast(AppliedDigest own) {
        var known = checkpoints.get(own.lastIndex());
        if (known == null || !known.own().equals(own)) {
            checkpoints.put(own.lastIndex(), new Checkpoint(own, new TreeMap<>()));
            while (checkpoints.size()
                    > Math.max(KEPT_DIGESTS_PER_MEMBER_MIN, KEPT_DIGESTS_MAX / driver.members())) {
                checkpoints.pollFirstEntry();
            }
        }
        var members = applier.membership().members();
        divergedFrom.retainAll(members);
        if (members.contains(self)) {
            members.stream().filter(to -> !to.equals(self)).forEach(to -> link.send(to, own));
        }
    }

    /// A member that is still behind sends its own digest when it reaches that entry. A member that
    /// disagrees responds with its own.
    private void compare(MemberId from, AppliedDigest theirs) {
        var membership = applier.membership();
        var checkpoint = checkpoints.get(theirs.lastIndex());
        if (checkpoint == null
                || !checkpoint.own().contradicts(theirs)
                || !membership.members().contains(from)) {
            return;
        }
        var own = checkpoint.own();
        if (!theirs.isResponse()) {
            link.send(from, own.asResponse());
        }
        var isNew = divergedFrom.add(from);
        counterRecorder.count(RaftCounter.DIVERGENCES);
        checkpoint.others().put(from, theirs);
        if (isOutvoted(checkpoint, membership)) {
            throw new DivergedException(
                    ("it has diverged from its group: %s. Its data is invalid"
                                    + " and will not be used again. If another member was started"
                                    + " with an older copy of its data, keep this data: it may have"
                                    + " the last copy of acknowledged writes. Remove this member,"
                                    + " and add a new one with a new id and an empty data"
                                    + " directory")
                            .formatted(differences(checkpoint)));
        }
        if (isNew) {
            log.error(
                    "members {} and {} have diverged: {}. The one that disagrees with"
                            + " a majority stops automatically. If neither stops, replace one"
                            + " of them: see \"Members have diverged\" in the operations guide",
                    self,
                    from,
                    own.differenceTo(from, theirs));
        }
    }

    /// Whether a majority agree with each other and disagree with this member.
    private static boolean isOutvoted(Checkpoint checkpoint, Membership membership) {
        var own = checkpoint.own();
        var others = checkpoint.others();
        return others.values().stream()
                .anyMatch(one ->
                        membership.isQuorum(
                                others.entrySet().stream()
                                        .filter(other ->
                                                own.isContradictedByBoth(one, other.getValue()))
                                        .map(Map.Entry::getKey)
                                        .toList()));
    }

    private static String differences(Checkpoint checkpoint) {
        var text = new StringBuilder();
        checkpoint
                .others()
                .forEach((member, digest) ->
                        text.append(text.isEmpty() ? "" : "; ")
                                .append(checkpoint.own().differenceTo(member, digest)));
        return text.toString();
    }

    public void close() {
        isClosed = true;
    }
}
