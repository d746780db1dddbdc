package io.balsa.verification.simulation;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.command.Command.RenewLeases;
import io.balsa.kv.store.lease.LeaseClock;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.core.Role;
import io.balsa.raft.node.RequestOptions;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.simulation.SimulatedService;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// Clients that keep leases alive while members fail, and members that expire them by their own
/// clocks.
///
/// No lease expires before its TTL has passed since its client sent the last confirmed renewal.
/// Once renewals stop, all leases expire promptly.
final class SimulatedLeases implements SimulatedService<KvResult> {
    private static final long MILLISECOND = 1_000_000;

    /// How often a member checks for expired leases.
    private static final long POLL_NANOS = 50 * MILLISECOND;

    private static final int HOLDERS = 3;
    private static final int BATCH_MAX = 2;
    private static final int KEYS = 3;
    private static final String PREFIX = "lease-";

    private final World world;
    private final List<Member<KvResult>> members = new ArrayList<>();
    private final List<Holder> holders = new ArrayList<>();
    private long lastId;
    private boolean isEnded;

    SimulatedLeases(World world) {
        this.world = world;
        for (var number = 0; number < HOLDERS; number++) {
            var holder = new Holder();
            holders.add(holder);
            world.time().after(world.electionMaxNanos(), holder::begin);
        }
    }

    static KvStore store(Member<KvResult> member) {
        return ((KvRegisters) member.machine()).store();
    }

    @Override
    public void onStarted(Member<KvResult> member) {
        members.removeIf(each -> !each.process().isAlive());
        members.add(member);
        var clock = store(member).newLeaseClock(() -> member.process().now() / MILLISECOND);
        var present = new HashSet<Long>();
        ((KvRegisters) member.machine()).listen(() -> checkEnds(store(member), present));
        poll(member, clock);
    }

    /// Does what a server does on the leader.
    private void poll(Member<KvResult> member, LeaseClock clock) {
        world.time()
                .after(
                        POLL_NANOS,
                        () ->
                                member.process()
                                        .reach(() -> {
                                            recordDue(member, clock);
                                            poll(member, clock);
                                        }));
    }

    private static void recordDue(Member<KvResult> member, LeaseClock clock) {
        var state = member.node().state();
        if (state.member().equals(state.leader())) {
            var due = clock.due(state.term(), BATCH_MAX);
            if (!due.isEmpty()) {
                var options = RequestOptions.DEFAULT.inTerm(state.term());
                var _ =
                        member.node()
                                .propose(CommandFormat.encode(new CheckpointLeases(due)), options);
            }
        }
    }

    /// @param present the leases of holders that this member had before
    private void checkEnds(KvStore store, Set<Long> present) {
        for (var holder : holders) {
            var lease = store.lease(holder.id);
            if (lease != null && !lease.isRevoked()) {
                present.add(holder.id);
            } else if (present.remove(holder.id)) {
                holder.onEnd();
                if (lease != null) {
                    world.coverage().count("leases that expired in several steps");
                }
            }
        }
    }

    @Override
    public void end() {
        isEnded = true;
    }

    @Override
    public void check() {
        var ttlMax = holders.stream().mapToLong(holder -> holder.ttlMillis).max().orElse(0);
        world.time().runUntil(world.time().now() + 4 * ttlMax * MILLISECOND);
        var leader =
                members.stream()
                        .filter(member -> member.process().isAlive())
                        .filter(member -> member.node().state().role() instanceof Role.Leader)
                        .findFirst()
                        .orElseThrow();
        for (var holder : holders) {
            if (store(leader).lease(holder.id) != null) {
                throw new Violation("LeasesEnd", "lease " + holder.id + " has not expired");
            }
        }
        var keys = RangeQuery.of(KeyRange.prefix(Bytes.of(PREFIX)));
        if (((RangeResult) store(leader).read(keys)).count() > 0) {
            throw new Violation("LeasesEnd", "a key has survived its lease");
        }
    }

    /// A client with one lease at a time.
    private final class Holder {
        private long id;
        private long ttlMillis;

        /// When the last grant or renewal was sent that is confirmed; -1 for none.
        private long confirmed;

        void begin() {
            if (isEnded) {
                return;
            }
            id = ++lastId;
            confirmed = -1;
            ttlMillis = world.random().nextLong(2, 8) * world.electionMaxNanos() / MILLISECOND;
            send(new GrantLease(id, ttlMillis));
            for (var number = 0; number < KEYS; number++) {
                var key = Bytes.of(PREFIX + id + "-" + number);
                world.time().after(ttlMillis * MILLISECOND / 10, () -> putKey(key));
            }
            renewLater();
        }

        private void putKey(Bytes key) {
            reach(
                    CommandFormat.encode(new Put(key, Bytes.EMPTY, id, false)),
                    _ -> world.coverage().count("keys with a lease"));
        }

        /// Three times per TTL. Some clients vanish, and start over later.
        private void renewLater() {
            var isVanishing = world.random().nextInt(20) == 0;
            var pause = (isVanishing ? 2 * ttlMillis : ttlMillis / 3) * MILLISECOND;
            world.time().after(pause, isVanishing ? this::begin : this::renew);
        }

        private void renew() {
            if (!isEnded) {
                send(new RenewLeases(List.of(id)));
                renewLater();
            }
        }

        private void send(Command command) {
            var sent = world.time().now();
            var lease = id;
            reach(
                    CommandFormat.encode(command),
                    result -> {
                        if (lease == id
                                && result instanceof LeaseResult(_, var ttl)
                                && ttl.getFirst() > 0) {
                            confirmed = Math.max(confirmed, sent);
                            world.coverage().count("confirmed renewals");
                        } else if (lease == id) {
                            begin();
                        }
                    });
        }

        private void reach(ByteBuffer command, Consumer<KvResult> onResponse) {
            var alive = members.stream().filter(member -> member.process().isAlive()).toList();
            if (alive.isEmpty()) {
                return;
            }
            var member = alive.get(world.random().nextInt(alive.size()));
            member.process()
                    .reach(() -> {
                        var _ =
                                member.node()
                                        .propose(command)
                                        .whenComplete((applied, failure) -> {
                                            if (failure == null && member.process().isAlive()) {
                                                onResponse.accept(applied.result());
                                            }
                                        });
                    });
        }

        /// A member has applied the expiry of the lease.
        void onEnd() {
            world.coverage().count("leases that expired");
            var lived = world.time().now() - confirmed;
            var least = ttlMillis * MILLISECOND / (1 + world.clockDrift()) - 2 * MILLISECOND;
            if (confirmed >= 0 && lived < least) {
                world.onViolation()
                        .accept(
                                new Violation(
                                        "LeasesLive",
                                        "lease %d of %d ms expired %d ms after a renewal"
                                                .formatted(id, ttlMillis, lived / MILLISECOND)));
            }
        }
    }
}
