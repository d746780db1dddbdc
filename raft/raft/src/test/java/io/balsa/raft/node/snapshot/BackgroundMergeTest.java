package io.balsa.raft.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.Incremental;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.data.SnapshotChain;
import io.balsa.raft.log.snapshot.OpenSnapshot;
import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.SnapshotStore.IncomingSnapshot;
import io.balsa.raft.log.snapshot.SnapshotStore.SnapshotDraft;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge.Failure;
import io.balsa.raft.metrics.MemberObserver.SnapshotMerge.Trigger;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.SnapshotOptions.MergePolicy;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// When deltas are merged, and what happens when that fails.
class BackgroundMergeTest {
    private static final MergePolicy POLICY = new MergePolicy(3, 1_000, SECONDS.toNanos(60));

    /// Leaves out every second byte.
    private static final Incremental.Merger HALF =
            (snapshot, out) -> {
                var bytes = snapshot.get().readAllBytes();
                for (var i = 0; i < bytes.length; i += 2) {
                    out.write(bytes[i]);
                }
            };

    @TempDir private Path directory;
    private DiskSnapshots store;
    private final List<SnapshotMerge> merges = new ArrayList<>();
    private long now = SECONDS.toNanos(1_000);
    private boolean isStopping;
    private long index;

    @BeforeEach
    void open() throws IOException {
        store = DiskSnapshots.open(FileDisk.open(directory));
    }

    private BackgroundMerge merging(Incremental.Merger merger) {
        return merging(store, merger);
    }

    private BackgroundMerge merging(SnapshotStore store, Incremental.Merger merger) {
        var observer =
                new Observer() {
                    @Override
                    public void onMerge(SnapshotMerge merge) {
                        merges.add(merge);
                    }
                };
        return new BackgroundMerge(
                store,
                merger,
                POLICY,
                new BackgroundMerge.Environment(() -> now, observer, () -> isStopping));
    }

    private void save(int bytes) throws IOException {
        index++;
        var membership = new MembershipEntry(new EntryId(1, 1), LocalGroup.voters(1));
        var metadata = new SnapshotMetadata(new EntryId(1, index), membership);
        try (var draft = index == 1 ? store.begin(metadata) : store.extend(metadata)) {
            draft.stream().write(new byte[bytes]);
            draft.finish();
        }
    }

    private List<Trigger> triggers() {
        return merges.stream().map(SnapshotMerge::trigger).toList();
    }

    @Test
    void mergesWhenThereAreManyDeltas() throws IOException {
        var merge = merging(HALF);
        for (var i = 0; i < 4; i++) {
            assertThat(merges).isEmpty();
            save(100);
            merge.run();
        }

        assertThat(triggers()).containsExactly(Trigger.CHAIN_LENGTH);
        assertThat(merges.getFirst().baseBytes()).isEqualTo(200);
        assertThat(store.chain()).isEqualTo(SnapshotChain.base(200));
        assertThat(directory).isDirectoryContaining(file -> file.toString().endsWith(".snapshot"));
        assertThat(directory).isDirectoryNotContaining(file -> file.toString().endsWith(".delta"));
    }

    @Test
    void mergesWhenDeltasAreLarge() throws IOException {
        var merge = merging(HALF);
        save(100);
        merge.run();
        save(1_000);
        merge.run();

        assertThat(triggers()).containsExactly(Trigger.DELTA_BYTES);
    }

    @Test
    void mergesAfterSomeTimeIfThereIsADelta() throws IOException {
        var merge = merging(HALF);
        save(100);
        merge.run();
        now += SECONDS.toNanos(61);
        merge.run();
        assertThat(merges).isEmpty();
        save(100);
        merge.run();

        assertThat(triggers()).containsExactly(Trigger.CHECKPOINT_INTERVAL);
    }

    /// A restart must not immediately repeat what may have crashed the member.
    @Test
    void waitsAfterAStartForTheNextSnapshot() throws IOException {
        for (var i = 0; i < 5; i++) {
            save(100);
        }
        var merge = merging(HALF);
        merge.run();
        assertThat(merges).isEmpty();
        save(100);
        merge.run();

        assertThat(triggers()).containsExactly(Trigger.CHAIN_LENGTH);
    }

    @Test
    void triesThreeTimesWithLongerPausesAndAgainAfterTheNextSnapshot() throws IOException {
        var merge =
                merging((_, _) -> {
                    throw new IOException(Failure.MERGE_INJECTED_FAILURE + ": a test wants it");
                });
        for (var i = 0; i < 4; i++) {
            save(100);
        }

        assertThat(merge.run()).isEqualTo(now + SECONDS.toNanos(1));
        merge.run();
        assertThat(merges).hasSize(1);
        now += SECONDS.toNanos(1);
        assertThat(merge.run()).isEqualTo(now + SECONDS.toNanos(10));
        now += SECONDS.toNanos(10);
        assertThat(merge.run()).isEqualTo(Long.MAX_VALUE);
        now += SECONDS.toNanos(10_000);
        merge.run();
        assertThat(merges).extracting(SnapshotMerge::retries).containsExactly(0, 1, 2);
        assertThat(merges)
                .extracting(SnapshotMerge::failure)
                .containsOnly(Failure.MERGE_INJECTED_FAILURE);
        assertThat(store.chain()).isEqualTo(new SnapshotChain(100, 3, 300));

        save(100);
        merge.run();
        assertThat(merges).hasSize(4);
    }

    @Test
    void reportsWhatIsWrongWithTheBase() throws IOException {
        var merge = merging(HALF);
        for (var i = 0; i < 4; i++) {
            save(100);
        }
        var base = directory.resolve("0000000000000000001-0000000000000000001.snapshot");
        var intact = Files.readAllBytes(base);
        Files.delete(base);
        merge.run();
        Files.write(base, new byte[5_000]);
        now += SECONDS.toNanos(1);
        merge.run();
        Files.write(base, intact);
        now += SECONDS.toNanos(10);
        merge.run();

        assertThat(merges)
                .extracting(SnapshotMerge::failure)
                .containsExactly(
                        Failure.MERGE_BASELINE_PATH_MISSING,
                        Failure.MERGE_BASELINE_PATH_REQUIRED,
                        null);
    }

    @Test
    void reportsThatAStoreHasNoSnapshotAnyMore() throws IOException {
        var merge = merging(new StoreWithoutContent(store), HALF);
        for (var i = 0; i < 4; i++) {
            save(100);
        }
        merge.run();
        assertThat(merges)
                .extracting(SnapshotMerge::failure)
                .containsExactly(Failure.MERGE_BASELINE_MISSING);
    }

    /// Lists snapshots, but finds none when one is opened.
    private record StoreWithoutContent(SnapshotStore store) implements SnapshotStore {
        @Override
        public @Nullable OpenSnapshot open() {
            return null;
        }

        @Override
        public @Nullable SnapshotMetadata latest() {
            return store.latest();
        }

        @Override
        public SnapshotChain chain() {
            return store.chain();
        }

        @Override
        public SnapshotDraft begin(SnapshotMetadata metadata) throws IOException {
            return store.begin(metadata);
        }

        @Override
        public SnapshotDraft extend(SnapshotMetadata metadata) throws IOException {
            return store.extend(metadata);
        }

        @Override
        public IncomingSnapshot receive(SnapshotId id, SnapshotMetadata metadata)
                throws IOException {
            return store.receive(id, metadata);
        }

        @Override
        public void close() {}
    }

    @Test
    void distinguishesUnknownFailuresFromKnownOnes() throws IOException {
        var merge =
                merging((_, _) -> {
                    throw new IllegalStateException("no idea");
                });
        for (var i = 0; i < 4; i++) {
            save(100);
        }
        merge.run();

        assertThat(merges)
                .extracting(SnapshotMerge::failure)
                .containsExactly(Failure.MERGE_UNKNOWN);
    }

    @Test
    void abortsWhenTheMemberStops() throws IOException {
        var merge =
                merging((_, out) -> {
                    isStopping = true;
                    out.write(1);
                });
        for (var i = 0; i < 4; i++) {
            save(100);
        }
        merge.run();

        assertThat(merges).isEmpty();
        assertThat(store.chain().deltas()).isEqualTo(3);
    }
}
