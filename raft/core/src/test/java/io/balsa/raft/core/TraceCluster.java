package io.balsa.raft.core;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// A group for trace scripts, driven only by the script's commands. Records what each member does.
final class TraceCluster {
    private static final long MILLI = 1_000_000;
    private static final long PROMOTION_LAG_ENTRIES_MAX = 2;
    private static final Timing TIMING = new Timing(100 * MILLI, 1_000 * MILLI, 2_000 * MILLI);

    private final SortedMap<MemberId, TraceMember> members = new TreeMap<>();
    private final List<Envelope> envelopes = new ArrayList<>();
    private final SortedMap<MemberId, Integer> priorities = new TreeMap<>();
    private final StringBuilder output = new StringBuilder();
    private Limits limits = Limits.DEFAULT;
    private ProtocolOptions.Retention retention = ProtocolOptions.Retention.DEFAULT;
    private double drift = ProtocolOptions.NO_LEASE;
    private long now;
    private boolean isQuiet;
    private Set<MemberId> apart = new TreeSet<>();

    /// A message that was sent and has not arrived.
    private record Envelope(MemberId from, MemberId to, Message message) {}

    String takeOutput() {
        var text = output.toString();
        output.setLength(0);
        return text;
    }

    void tell(String line) {
        if (!isQuiet) {
            output.append(line).append('\n');
        }
    }

    void limitBatches(int entries, int messages) {
        limits = new Limits(entries, 1 << 20, messages, 1 << 20, 64, 1 << 20);
    }

    void create(int size) {
        for (var id = 1; id <= size; id++) {
            createMember(id);
        }
    }

    /// A member that belongs to no group yet.
    void createMember(long id) {
        var member = new TraceMember(MemberId.of(id), this);
        members.put(MemberId.of(id), member);
        member.start();
    }

    /// Keeps this many entries that a snapshot covers.
    void keep(long entries) {
        retention = new ProtocolOptions.Retention(entries, 1 << 20);
    }

    /// The clock rates of members may differ by one percent, so leaders may serve lease reads.
    void allowLease() {
        drift = 0.01;
    }

    /// Takes effect at the member's next start.
    void prioritize(long id, int priority) {
        priorities.put(MemberId.of(id), priority);
    }

    /// A group whose members know only its membership. This member starts the first election.
    void bootstrap(long size, long bootstrapper) {
        var addresses = new TreeMap<MemberId, String>();
        for (var id = 1; id <= size; id++) {
            addresses.put(MemberId.of(id), "m" + id);
        }
        member(bootstrapper).step(new Event.Bootstrapped(Membership.ofVoters(addresses)));
    }

    void runQuietly(Runnable steps) {
        isQuiet = true;
        steps.run();
        isQuiet = false;
    }

    /// Delivers messages until there are none left.
    void deliverAll() {
        while (!envelopes.isEmpty()) {
            deliver(envelopes.removeFirst());
        }
    }

    void deliver(MemberId from, MemberId to) {
        for (var envelope : take(one -> one.from().equals(from) && one.to().equals(to))) {
            deliver(envelope);
        }
    }

    private void deliver(Envelope envelope) {
        if (member(envelope.to().value()).isRunning()) {
            member(envelope.to().value())
                    .step(new Event.Received(envelope.from(), envelope.message()));
        }
    }

    void drop(MemberId from, MemberId to) {
        for (var envelope : take(one -> one.from().equals(from) && one.to().equals(to))) {
            tell(envelope.from() + "-x " + envelope.to() + " " + envelope.message());
        }
    }

    /// Loses all messages to and from `member`.
    void dropAllOf(MemberId member) {
        take(envelope -> envelope.from().equals(member) || envelope.to().equals(member));
    }

    void duplicate(MemberId from, MemberId to) {
        envelopes.stream()
                .filter(one -> one.from().equals(from) && one.to().equals(to))
                .toList()
                .forEach(envelopes::add);
    }

    // ---- At random ----

    /// Separates these members from the others, until the next call.
    void split(Set<MemberId> apart) {
        this.apart = apart;
    }

    /// Delivers one message, or loses it if sender and receiver are separated.
    void deliverOne(SplittableRandom random) {
        if (!envelopes.isEmpty()) {
            var envelope = envelopes.remove(random.nextInt(envelopes.size()));
            if (apart.contains(envelope.from()) == apart.contains(envelope.to())) {
                deliver(envelope);
            }
        }
    }

    void loseOne(SplittableRandom random) {
        if (!envelopes.isEmpty()) {
            envelopes.remove(random.nextInt(envelopes.size()));
        }
    }

    void repeatOne(SplittableRandom random) {
        if (!envelopes.isEmpty()) {
            envelopes.add(envelopes.get(random.nextInt(envelopes.size())));
        }
    }

    long countRunning() {
        return members.values().stream().filter(TraceMember::isRunning).count();
    }

    private List<Envelope> take(Predicate<Envelope> which) {
        var taken = envelopes.stream().filter(which).toList();
        envelopes.removeAll(taken);
        return taken;
    }

    /// Lets time pass. Every member with a deadline in that time gets its timer event, in order.
    void pass(long millis) {
        var end = now + millis * MILLI;
        while (true) {
            var next =
                    members.values().stream()
                            .filter(TraceMember::isRunning)
                            .mapToLong(TraceMember::deadline)
                            .min()
                            .orElse(Long.MAX_VALUE);
            if (next > end) {
                break;
            }
            now = Math.max(now, next);
            members.values().stream()
                    .filter(member -> member.isRunning() && member.deadline() <= now)
                    .forEach(member -> member.step(new Event.TimePassed()));
        }
        now = end;
    }

    /// Advances to the deadline of one member, which alone gets its timer event.
    void timeout(long id) {
        now = Math.max(now, member(id).deadline());
        member(id).step(new Event.TimePassed());
    }

    TraceMember member(long id) {
        return requireNonNull(members.get(MemberId.of(id)), "no member " + id);
    }

    void send(MemberId from, Effect.Send send) {
        envelopes.add(new Envelope(from, send.to(), send.message()));
        tell(from + "->" + send.to() + " " + send.message());
    }

    void show() {
        members.values().forEach(member -> tell(member.toString()));
        var waiting =
                envelopes.stream()
                        .map(envelope -> envelope.from() + "->" + envelope.to())
                        .collect(Collectors.joining(" "));
        if (!waiting.isEmpty()) {
            tell("in flight: " + waiting);
        }
    }

    /// The members of the group, as each member sees them.
    void showMembers() {
        members.values().forEach(member -> tell(member.membershipStatus()));
    }

    long now() {
        return now;
    }

    RaftConfig config(MemberId id) {
        var options =
                new ProtocolOptions(
                        priorities.getOrDefault(id, ProtocolOptions.DEFAULT.priority()),
                        drift,
                        retention,
                        PROMOTION_LAG_ENTRIES_MAX);
        return new RaftConfig(id, TIMING, limits, options);
    }

    static RandomGenerator random(MemberId id) {
        return random(id, 0);
    }

    /// Member 1 waits 1,100 ms for a leader, member 2 1,200 ms, and so on. The numbers that a
    /// member chooses start differently in each run.
    static RandomGenerator random(MemberId id, int run) {
        return new RandomGenerator() {
            @Override
            public long nextLong() {
                return (1_000L * run) << 8; // The core uses the bits above these.
            }

            @Override
            public long nextLong(long from, long to) {
                return from + id.value() * 100 * MILLI;
            }
        };
    }
}
