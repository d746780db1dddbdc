package io.balsa.client.simulation;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.LeaseState;
import io.balsa.client.SimulatedClient;
import io.balsa.client.recipes.HeldLock;
import io.balsa.client.recipes.Recipes;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.raft.testkit.simulation.SimulatedService;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.raft.testkit.world.DriftingClock;
import io.balsa.raft.testkit.world.ProcessingDelays;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Processes that use the recipes of the real client, while members, connections and the processes
/// themselves fail.
///
/// Safety: a protected resource accepts no write from an earlier holder after one from a later
/// holder, and holders with working clocks see a loss before the cluster grants the lock to
/// another. Liveness: after all faults are healed, every waiter eventually acquires. Each process
/// is also a [SharedKeysUser].
final class SimulatedRecipes implements SimulatedService<KvResult> {
    private static final int CONTENDERS = 4;

    /// Holders leave a tenth of the TTL for clocks that run at different speeds.
    private static final double DRIFT_MAX = 0.05;

    private static final ProcessingDelays DELAYS =
            new ProcessingDelays(new Delay(1_000, 100_000), new Delay(0, 0));

    private final World world;
    private final PlantedBug bug;
    private final SimulatedConnections connections;
    private final SharedKeys shared;
    private final Map<String, GuardedResource> resources = new HashMap<>();
    private final List<Contender> contenders = new ArrayList<>();
    private final List<Holding> holdings = new ArrayList<>();
    private boolean isCalm;

    /// @param process the holder
    private record Holding(ClientProcess process, RecipeKind kind, HeldLock lock) {
        boolean isLost() {
            return lock.state() == LeaseState.LOST;
        }
    }

    SimulatedRecipes(World world, PlantedBug bug) {
        this.world = world;
        this.bug = bug;
        this.connections = new SimulatedConnections(world, bug);
        this.shared = new SharedKeys(world.onViolation());
        for (var number = 0; number < CONTENDERS; number++) {
            var contender = new Contender();
            contenders.add(contender);
            world.time().after(world.electionMaxNanos(), contender::begin);
            contender.failLater();
        }
        compactLater();
    }

    private void compactLater() {
        world.time()
                .after(
                        new Delay(0, 2 * world.electionMaxNanos()).draw(world.random()),
                        () -> {
                            var api = connections.anyMember();
                            if (api != null) {
                                api.member().process().reach(api::compact);
                            }
                            if (!isCalm) {
                                compactLater();
                            }
                        });
    }

    @Override
    public void onStarted(Member<KvResult> member) {
        connections.onStarted(member);
        LeaseExpiry.start(world.time(), member);
        var store = StoreRegisters.of(member).store();
        StoreRegisters.of(member).listen(() -> onApplied(store));
    }

    private void onApplied(KvStore store) {
        shared.onApplied(store);
        for (var holding : holdings) {
            if (knowsTime(holding)
                    && store.revision() >= holding.lock.fencingToken()
                    && !holding.isLost()
                    && !exists(holding, store)) {
                fail("HoldersKnow", holding.kind + " is given away, and its holder still has it");
            }
        }
    }

    private static boolean exists(Holding holding, KvStore store) {
        var key = KeyRange.of(MemberApi.bytes(holding.lock.key()));
        return ((RangeResult) store.read(RangeQuery.of(key))).count() > 0;
    }

    private boolean knowsTime(Holding holding) {
        return world.clockDrift() <= DRIFT_MAX && holding.process.hasTrueClock();
    }

    private void checkAlone(Holding next) {
        var others =
                holdings.stream()
                        .filter(other -> knowsTime(other) && !other.isLost())
                        .map(Holding::kind)
                        .toList();
        if (knowsTime(next) && !next.isLost() && !next.kind.isCompatibleWith(others)) {
            fail("HoldersAreAlone", "%s is held together with %s".formatted(next.kind, others));
        }
    }

    private void fail(String property, String what) {
        world.onViolation().accept(new Violation(property, what));
    }

    @Override
    public void end() {
        isCalm = true;
        connections.takeDown();
    }

    @Override
    public void check() {
        connections.heal();
        contenders.forEach(Contender::recover);
        var ttlMax = contenders.stream().mapToLong(each -> each.ttlNanos).max().orElseThrow();
        var end = world.time().now() + 10 * CONTENDERS * ttlMax;
        while (!waitedFor().isEmpty()) {
            if (world.time().now() > end) {
                throw new Violation("NoStarvation", "still missing: " + waitedFor());
            }
            world.time().runUntil(world.time().now() + world.electionMaxNanos());
        }
    }

    private List<String> waitedFor() {
        var offered =
                contenders.stream()
                        .flatMap(each -> each.user.offered())
                        .collect(Collectors.toSet());
        var missing = new ArrayList<String>();
        for (var each : contenders) {
            missing.addAll(each.user.waitsFor(offered));
            if (each.turnsSinceRecovery < 2) {
                missing.add("a turn");
            }
        }
        return missing;
    }

    /// A process that repeatedly acquires and releases a random recipe.
    private final class Contender {
        private final long ttlNanos = world.random().nextLong(4, 12) * world.electionMaxNanos();
        private ClientProcess process = boot();
        private BalsaClient client = connect(process);
        private SharedKeysUser user = startUser(process, client);
        private int turnsSinceRecovery;

        private ClientProcess boot() {
            var drift = DRIFT_MAX * (2 * world.random().nextDouble() - 1);
            var random = new SplittableRandom(world.random().nextLong());
            var isSlow = bug == PlantedBug.CLOCKS_ARE_IGNORED;
            var clock = new DriftingClock(0, isSlow ? 0.2 : 1 + drift);
            return new ClientProcess(world.time(), random, clock, DELAYS);
        }

        private BalsaClient connect(ClientProcess process) {
            var channel = new ConnectionSecurity.InProcess(() -> connections.channelOf(process));
            var options =
                    ClientOptions.of("simulated:1")
                            .withTimeout(Duration.ofNanos(5 * world.electionMaxNanos()))
                            .withAttemptTimeout(Duration.ofNanos(world.electionMaxNanos()))
                            .withSecurity(channel);
            return SimulatedClient.of(options, process);
        }

        private SharedKeysUser startUser(ClientProcess process, BalsaClient client) {
            var started =
                    new SharedKeysUser(world, shared, process, client.asyncKeys(), recipes(client));
            started.begin();
            return started;
        }

        private Recipes recipes(BalsaClient client) {
            return client.recipes().withTtl(Duration.ofNanos(ttlNanos));
        }

        void begin() {
            var requester = process;
            var kinds = RecipeKind.values();
            var kind = kinds[world.random().nextInt(kinds.length)];
            var acquisition = kind.acquire(recipes(client));
            if (!isCalm && world.random().nextInt(4) == 0) {
                requester.startAfter(draw(ttlNanos), () -> acquisition.cancel(false));
            }
            var _ =
                    acquisition.whenComplete((lock, failure) -> {
                        if (failure == null) {
                            hold(new Holding(requester, kind, lock));
                        } else {
                            count(
                                    acquisition.isCancelled()
                                            ? "waits given up"
                                            : "waits that failed");
                            requester.startAfter(draw(world.electionMaxNanos()), this::begin);
                        }
                    });
        }

        private void hold(Holding holding) {
            count(holding.kind + " held");
            checkAlone(holding);
            holdings.add(holding);
            turnsSinceRecovery++;
            work(holding, holding.process.nanoTime() + draw(ttlNanos / (isCalm ? 4 : 1)));
        }

        /// Checks the state, then writes. The write may arrive after the lock is lost.
        private void work(Holding holding, long end) {
            if (holding.isLost() || holding.process.nanoTime() >= end) {
                count(holding.isLost() ? "locks lost" : "locks released");
                holdings.remove(holding);
                var _ = holding.lock.release();
                holding.process.startAfter(draw(world.electionMaxNanos()), this::begin);
                return;
            }
            for (var name : holding.kind.resources()) {
                var isLate = world.random().nextInt(4) == 0;
                world.time().after(draw(isLate ? ttlNanos : 1_000_000), () -> write(name, holding));
            }
            holding.process.startAfter(draw(ttlNanos / 10), () -> work(holding, end));
        }

        private void write(String name, Holding holding) {
            var resource =
                    resources.computeIfAbsent(
                            name,
                            _ ->
                                    new GuardedResource(
                                            bug != PlantedBug.TOKENS_ARE_IGNORED,
                                            world.onViolation()));
            if (resource.write(holding.lock.fencingToken())) {
                count("writes accepted");
            } else {
                count("writes rejected");
                if (knowsTime(holding) && !holding.isLost()) {
                    fail("HoldersCanWrite", "a write of the current holder was rejected");
                }
            }
        }

        private long draw(long meanNanos) {
            return new Delay(0, meanNanos).draw(world.random());
        }

        void failLater() {
            world.time()
                    .after(
                            draw(ttlNanos),
                            () -> {
                                if (!isCalm) {
                                    strike();
                                    failLater();
                                }
                            });
        }

        private void strike() {
            var failing = process;
            switch (world.random().nextInt(4)) {
                case 0 -> failing.pause();
                case 1 -> failing.suspend();
                case 2 -> {
                    failing.jump(draw(ttlNanos));
                    count("clocks jumped");
                }
                default -> restart();
            }
            world.time().after(draw(ttlNanos), failing::resume);
        }

        private void restart() {
            holdings.removeIf(holding -> holding.process == process);
            process.kill();
            process = boot();
            client = connect(process);
            user = startUser(process, client);
            process.start(this::begin);
        }

        void recover() {
            process.resume();
            user.finish();
            turnsSinceRecovery = 0;
        }

        private void count(String what) {
            world.coverage().count("recipes: " + what);
        }
    }

    /// How often each of these must happen for the simulation to mean something.
    static Stream<String> required() {
        var held = Stream.of(RecipeKind.values()).map(kind -> kind + " held");
        var rest =
                Stream.of(
                        "clocks jumped",
                        "locks lost",
                        "locks released",
                        "waits given up",
                        "writes rejected",
                        "watches compacted");
        return Stream.concat(Stream.concat(held, rest), SharedKeysUser.required())
                .map(what -> "recipes: " + what);
    }
}
