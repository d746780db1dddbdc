package io.balsa.simulator.cluster;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.kv.store.model.Bytes;
import io.balsa.raft.testkit.world.Delay;
import io.balsa.server.features.backup.archive.Archive;
import io.balsa.server.features.backup.archive.Archive.DamagedObjectException;
import io.balsa.server.features.backup.archive.Keyring;
import io.balsa.server.features.backup.archive.ObjectStore;
import io.balsa.simulator.world.SimulatedProcess;
import io.balsa.simulator.world.World;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/// The object store that all members of a cluster share. Its own methods take no time and never
/// fail; members reach it through [#connect].
public final class SimulatedObjectStore implements ObjectStore {
    /// They authenticate, but do not encrypt.
    static final Keyring KEYS = new Keyring(List.of(Bytes.of("writer")), Keyring.Cipher.NONE);

    private final World world;
    private final NavigableMap<String, Bytes> objects = new TreeMap<>();
    private BiConsumer<String, Bytes> onPut = (_, _) -> {};
    private Predicate<String> isLocked = _ -> false;
    private Predicate<String> isArchived = _ -> false;
    private Conditions conditions = Conditions.GOOD;
    private boolean isFull;

    /// How calls of members fare.
    ///
    /// @param failures the share of calls that fail. A put or a deletion may take effect anyway,
    ///   even seconds later
    public record Conditions(Delay latency, double failures) {
        public static final Conditions GOOD = new Conditions(new Delay(1_000_000, 5_000_000), 0);
        public static final Conditions DOWN = new Conditions(GOOD.latency, 1);
    }

    SimulatedObjectStore(World world) {
        this.world = world;
    }

    public void setConditions(Conditions changed) {
        conditions = changed;
    }

    /// While it is full, members can do all but put.
    public void setFull(boolean isFull) {
        this.isFull = isFull;
    }

    /// Members may not delete these objects, from now on.
    public void lock(Predicate<String> names) {
        isLocked = names;
    }

    /// Members can list these objects, but not read them, as in an archival storage class.
    public void makeUnreadable(Predicate<String> names) {
        isArchived = names;
    }

    /// What a member finds before it founds a cluster. It takes no time.
    List<String> timelineNames() throws IOException {
        if (conditions.failures == 1) {
            throw new IOException("the object store does not respond");
        }
        return archive("").timelineNames();
    }

    /// Calls `listener` before each object is stored.
    public void listen(BiConsumer<String, Bytes> listener) {
        onPut = listener;
    }

    /// The backups in it, as an operator with the key sees them.
    ///
    /// @param timeline empty for all
    public Archive archive(String timeline) {
        return new Archive(this, KEYS, timeline);
    }

    /// All objects, by name. Tests may damage them.
    public NavigableMap<String, Bytes> objects() {
        return objects;
    }

    @Override
    public void put(String name, byte[] content) {
        var bytes = Bytes.copyOf(content);
        onPut.accept(name, bytes);
        objects.put(name, bytes);
    }

    @Override
    public byte[] get(String name) throws IOException {
        var content = objects.get(name);
        if (content == null) {
            throw DamagedObjectException.missing(name);
        }
        return content.toArray();
    }

    @Override
    public List<String> list(String directory, String after, int namesMax) {
        return objects.tailMap(directory + after, false).keySet().stream()
                .takeWhile(name -> name.startsWith(directory))
                .map(name -> name.substring(directory.length()).split("/", 2)[0])
                .distinct()
                .limit(namesMax)
                .toList();
    }

    @Override
    public void delete(List<String> names) {
        names.forEach(objects::remove);
    }

    /// The store as a process sees it.
    ObjectStore connect(SimulatedProcess process, SplittableRandom random) {
        return new Connection(process, random);
    }

    private final class Connection implements ObjectStore {
        private static final Delay LATE = new Delay(0, SECONDS.toNanos(1));

        private final SimulatedProcess process;
        private final SplittableRandom random;

        Connection(SimulatedProcess process, SplittableRandom random) {
            this.process = process;
            this.random = random;
        }

        @Override
        public void put(String name, byte[] content) throws IOException {
            if (isFull) {
                throw new IOException("the object store is full");
            }
            call(() -> SimulatedObjectStore.this.put(name, content));
        }

        @Override
        public byte[] get(String name) throws IOException {
            call(() -> {});
            if (isArchived.test(name)) {
                throw new IOException("the operation is not valid for the object's storage class");
            }
            return SimulatedObjectStore.this.get(name);
        }

        @Override
        public List<String> list(String directory, String after, int namesMax) throws IOException {
            var names = new ArrayList<String>();
            call(() -> names.addAll(SimulatedObjectStore.this.list(directory, after, namesMax)));
            return names;
        }

        @Override
        public void delete(List<String> names) throws IOException {
            var unlocked = names.stream().takeWhile(isLocked.negate()).toList();
            for (var name : unlocked) {
                call(() -> SimulatedObjectStore.this.delete(List.of(name)));
            }
            if (unlocked.size() < names.size()) {
                throw new AccessDeniedException(names.get(unlocked.size()));
            }
        }

        /// The effect outlives a crash of the caller.
        private void call(Runnable effect) throws IOException {
            var fails = random.nextDouble() < conditions.failures;
            var arrival = conditions.latency.draw(random);
            if (!fails) {
                world.time().after(arrival, effect);
            } else if (conditions.failures < 1 && random.nextBoolean()) {
                world.time().after(LATE.draw(random), effect);
            }
            var response = new CompletableFuture<Boolean>();
            world.time()
                    .after(
                            arrival + conditions.latency.draw(random),
                            () -> response.complete(true));
            process.await(response);
            if (fails) {
                throw new IOException("the object store does not respond");
            }
        }
    }
}
