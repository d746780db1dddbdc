package io.balsa.raft.testkit.contract;

import static io.balsa.raft.testkit.contract.ExampleEntries.randomBytes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.log.snapshot.SnapshotId;
import io.balsa.raft.log.snapshot.SnapshotStore;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/// The contract of every [SnapshotStore]. To test yours, extend this class and implement how to
/// open it. The tests for receiving are in [SnapshotReceptionContract], and those for deltas in
/// [SnapshotDeltaContract]; both are included.
///
/// Crashes are not tested here. If your store uses a `Disk`, also extend
/// [SnapshotStoreCrashContract].
public abstract class SnapshotStoreContract extends SnapshotDeltaContract {
    @Test
    void startsWithoutASnapshot() throws IOException {
        assertThat(store().latest()).isNull();
        assertThat(store().open()).isNull();
    }

    @Test
    void readsBackWhatWasWrittenOfAnySize() throws IOException {
        var index = 0;
        for (var bytes : new int[] {0, 1, 65_531, 65_532, 65_533, 131_064, 1 << 20, 3_333_333}) {
            var content = randomBytes(bytes);
            var metadata = metadata(1, ++index);
            var id = write(metadata, content);
            assertThat(id).isEqualTo(new SnapshotId(metadata.last(), bytes, checksum(content)));
            assertLatest(metadata, content);
        }
    }

    @Test
    void takesSmallWrites() throws IOException {
        var content = randomBytes(100_000);
        try (var draft = store().begin(metadata(1, 10))) {
            for (var from = 0; from < content.length; ) {
                var count = Math.min(content.length - from, 1 + from % 7);
                if (count == 1) {
                    draft.stream().write(content[from]);
                } else {
                    draft.stream().write(content, from, count);
                }
                from += count;
            }
            draft.finish();
        }
        assertLatest(metadata(1, 10), content);
    }

    @Test
    void readsFromAnyPlace() throws IOException {
        var content = randomBytes(300_000);
        write(metadata(1, 10), content);
        var random = new SplittableRandom(1);
        try (var file = requireNonNull(store().open())) {
            for (var i = 0; i < 300; i++) {
                var start = random.nextInt(content.length + 10);
                var target = ByteBuffer.allocate(random.nextInt(i % 3 == 0 ? 200_000 : 100));
                file.read(start, target);
                var end = Math.min(content.length, start + target.capacity());
                var expected = start >= end ? new byte[0] : Arrays.copyOfRange(content, start, end);
                assertThat(target.flip()).isEqualTo(ByteBuffer.wrap(expected));
            }
        }
    }

    @Test
    void showsNothingOfADraftBeforeItIsFinished() throws IOException {
        var old = randomBytes(1_000);
        write(metadata(1, 10), old);
        try (var draft = store().begin(metadata(1, 20))) {
            draft.stream().write(randomBytes(70_000));
            draft.stream().close();
            assertLatest(metadata(1, 10), old);
        }
        assertLatest(metadata(1, 10), old);
        reopen();
        assertLatest(metadata(1, 10), old);
    }

    @Test
    void finishesADraftWhoseStreamWasClosed() throws IOException {
        try (var draft = store().begin(metadata(1, 10))) {
            try (var stream = draft.stream()) {
                stream.write(randomBytes(10));
            }
            draft.finish();
        }
        assertLatest(metadata(1, 10), randomBytes(10));
    }

    @Test
    void discardsADraftWhenAnotherIsBegun() throws IOException {
        var first = store().begin(metadata(1, 10));
        first.stream().write(randomBytes(10));
        try (var second = store().begin(metadata(1, 20))) {
            assertThatThrownBy(first::finish).isInstanceOf(IOException.class);
            first.close();
            assertThat(store().latest()).isNull();
            second.stream().write(randomBytes(20));
            second.finish();
        }
        assertLatest(metadata(1, 20), randomBytes(20));
    }

    @Test
    void movesToLaterEntriesAndNeverBack() throws IOException {
        write(metadata(1, 10), randomBytes(10));
        write(metadata(2, 20), randomBytes(20));
        assertLatest(metadata(2, 20), randomBytes(20));
        write(metadata(1, 15), randomBytes(15));
        assertLatest(metadata(2, 20), randomBytes(20));
        reopen();
        assertLatest(metadata(2, 20), randomBytes(20));
    }

    @Test
    void takesOtherBytesForTheSameEntry() throws IOException {
        write(metadata(1, 10), randomBytes(10));
        write(metadata(1, 10), randomBytes(11));
        assertLatest(metadata(1, 10), randomBytes(11));
    }

    @Test
    void letsReadersOfAReplacedSnapshotFinish() throws IOException {
        var old = randomBytes(200_000);
        write(metadata(1, 10), old);
        try (var file = requireNonNull(store().open())) {
            write(metadata(1, 20), randomBytes(20));
            write(metadata(1, 30), randomBytes(30));
            assertThat(file.metadata()).isEqualTo(metadata(1, 10));
            var content = ByteBuffer.allocate(old.length);
            file.read(0, content);
            assertThat(content.array()).isEqualTo(old);
        }
    }

    @Test
    void writesAndReceivesAtOnceAndTheLaterEntryWins() throws IOException {
        var content = randomBytes(100_000);
        try (var draft = store().begin(metadata(1, 10));
                var incoming = receive(metadata(1, 20), content)) {
            draft.stream().write(randomBytes(10));
            feed(incoming, content, content.length);
            incoming.finish();
            draft.finish();
        }
        assertLatest(metadata(1, 20), content);
    }

    @Test
    void isReadWhileItMovesOn() throws Exception {
        write(metadata(1, 1), randomBytes(100_001));
        List<Throwable> failures = new ArrayList<>();
        var reader = Thread.ofVirtual().unstarted(() -> readRepeatedly(failures));
        reader.start();
        for (var index = 2; index <= 30; index++) {
            write(metadata(1, index), randomBytes(100_000 + index));
        }
        reader.join();
        assertThat(failures).isEmpty();
    }

    private void readRepeatedly(List<Throwable> failures) {
        try {
            var last = 0L;
            while (last < 30) {
                try (var file = requireNonNull(store().open())) {
                    assertThat(file.metadata().last().index()).isGreaterThanOrEqualTo(last);
                    last = file.metadata().last().index();
                    assertThat(file.stream().readAllBytes())
                            .isEqualTo(randomBytes(100_000 + (int) last));
                }
            }
        } catch (IOException | RuntimeException | AssertionError failure) {
            failures.add(failure);
        }
    }
}
