package io.balsa.raft.node.snapshot;

import static io.balsa.raft.node.snapshot.LoneSender.BYTES;
import static io.balsa.raft.node.snapshot.LoneSender.LIMITS;
import static io.balsa.raft.node.snapshot.LoneSender.SECOND;
import static io.balsa.raft.node.snapshot.LoneSender.TERM;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.node.PeerMessage.SnapshotAck;
import io.balsa.raft.node.PeerMessage.SnapshotAck.Outcome;
import io.balsa.raft.node.RaftState.SnapshotTransfer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Checks each message when a snapshot is sent, with a clock that the test controls.
class SnapshotSenderTest {
    private static final MemberId TWO = MemberId.of(2);
    private static final MemberId THREE = MemberId.of(3);
    private static final MemberId FOUR = MemberId.of(4);

    private static LoneSender begun() {
        var sender = new LoneSender(LIMITS);
        sender.begin(TWO);
        sender.run();
        return sender;
    }

    @Test
    void probesFirstAndResumesAtTheReceiversPosition() {
        var sender = begun();
        assertThat(sender.positions(TWO)).containsExactly(0L);
        assertThat(sender.sentTo(TWO).getFirst().content().hasRemaining()).isFalse();

        sender.acknowledge(TWO, 4_000, Outcome.RECEIVED);

        assertThat(sender.positions(TWO)).containsExactly(4_000L, 5_000L, 6_000L);
        assertThat(sender.progress())
                .containsEntry(TWO, new SnapshotTransfer(0, sender.latest(), 4_000));
    }

    @Test
    void sendsNoMoreThanTheWindowAhead() {
        var sender = begun();
        sender.acknowledge(TWO, 0, Outcome.RECEIVED);
        assertThat(sender.positions(TWO)).containsExactly(0L, 1_000L, 2_000L);

        sender.acknowledge(TWO, 1_000, Outcome.RECEIVED);
        assertThat(sender.positions(TWO)).containsExactly(3_000L);
    }

    @Test
    void sendsAgainFromTheGapOnce() {
        var sender = begun();
        sender.acknowledge(TWO, 0, Outcome.RECEIVED);

        sender.acknowledge(TWO, 1_000, Outcome.MISSING);
        assertThat(sender.positions(TWO)).containsExactly(1_000L, 2_000L, 3_000L);
        sender.acknowledge(TWO, 1_000, Outcome.MISSING);
        assertThat(sender.positions(TWO)).isEmpty();
    }

    @Test
    void goesBackWithAReceiverThatRestarts() {
        var sender = begun();
        sender.acknowledge(TWO, 5_000, Outcome.RECEIVED);

        sender.acknowledge(TWO, 2_000, Outcome.MISSING);

        assertThat(sender.positions(TWO)).containsExactly(2_000L, 3_000L, 4_000L);
    }

    /// There is a timeout for each chunk and none for the whole, so a slow transfer continues.
    @Test
    void abortsOnlyForAnUnresponsiveReceiver() {
        var sender = begun();
        for (var arrived = 0; arrived < BYTES; arrived += 100) {
            sender.acknowledge(TWO, arrived, Outcome.RECEIVED);
            sender.pass(SECOND - 1);
        }
        assertThat(sender.reports()).isEmpty();

        for (var tries = 1; tries <= LIMITS.attemptsMax(); tries++) {
            assertThat(sender.reports()).isEmpty();
            sender.pass(SECOND);
        }
        assertThat(sender.reports()).containsExactly(new Event.SnapshotFailed(TWO));
        assertThat(sender.progress()).isEmpty();
    }

    @Test
    void probesAgainOnTimeoutAndReportsTheDeadline() {
        var sender = new LoneSender(LIMITS);
        sender.begin(TWO);
        assertThat(sender.run()).isEqualTo(sender.now() + SECOND);
        sender.acknowledge(TWO, 2_000, Outcome.RECEIVED);

        sender.pass(SECOND);

        assertThat(sender.positions(TWO)).containsExactly(2_000L);
    }

    @Test
    void staysWithinItsBytesPerSecond() {
        var sender =
                new LoneSender(
                        LIMITS.withBytesPerSecondMax(1_000)
                                .withWindowBytes(2_000)
                                .withChunkTimeout(Duration.ofSeconds(10)));
        sender.begin(TWO);
        sender.run();
        sender.acknowledge(TWO, 0, Outcome.RECEIVED);
        assertThat(sender.positions(TWO)).containsExactly(0L, 1_000L);
        sender.acknowledge(TWO, 2_000, Outcome.RECEIVED);
        assertThat(sender.positions(TWO)).containsExactly(2_000L);
        sender.acknowledge(TWO, 3_000, Outcome.RECEIVED);
        assertThat(sender.positions(TWO)).isEmpty();

        var next = sender.run();
        assertThat(next).isBetween(sender.now() + SECOND - 10, sender.now() + SECOND + 10);
        sender.pass(next - sender.now());

        assertThat(sender.positions(TWO)).containsExactly(3_000L);
    }

    @Test
    void limitsConcurrentTransfersAndQueuesTheRest() {
        var sender = new LoneSender(LIMITS);
        sender.begin(TWO);
        sender.begin(THREE);
        sender.begin(FOUR);
        sender.run();
        assertThat(sender.progress()).containsOnlyKeys(TWO, THREE);

        sender.acknowledge(TWO, 0, Outcome.RECEIVED);
        sender.acknowledge(THREE, 7_000, Outcome.RECEIVED);
        assertThat(sender.positions(THREE)).containsExactly(7_000L, 8_000L, 9_000L);
        sender.acknowledge(TWO, BYTES, Outcome.COMPLETE);

        assertThat(sender.progress()).containsOnlyKeys(THREE, FOUR);
        assertThat(sender.reports()).isEmpty();
    }

    @Test
    void reportsAReceiverThatHasNoSpace() {
        var sender = begun();

        sender.acknowledge(TWO, 0, Outcome.REJECTED);

        assertThat(sender.reports()).containsExactly(new Event.SnapshotFailed(TWO));
    }

    @Test
    void ignoresAcknowledgementsOfAnEarlierTerm() {
        var sender = begun();

        var id = sender.latest();
        sender.acknowledge(TWO, new SnapshotAck(TERM - 1, id, 4_000, Outcome.RECEIVED, 0));

        assertThat(sender.positions(TWO)).isEmpty();
    }

    @Test
    void sendsTheWholeWhenAMergedDeltaIsCorrupt(@TempDir Path directory) throws IOException {
        try (var store = DiskSnapshots.open(FileDisk.open(directory))) {
            var sender = new LoneSender(LIMITS, store);
            var last = new EntryId(2, 15);
            var membership = requireNonNull(store.latest()).membership();
            try (var delta = store.extend(new SnapshotMetadata(last, membership))) {
                delta.stream().write(new byte[500]);
                delta.finish();
            }
            sender.takeSnapshot(last);
            var file = directory.resolve("%019d-%019d.delta".formatted(last.index(), last.term()));
            var bytes = Files.readAllBytes(file);
            bytes[bytes.length - 250] ^= 1;
            Files.write(file, bytes);
            var first = new SnapshotAck(TERM, sender.latest(), 0, Outcome.RECEIVED, 9);
            sender.begin(TWO);
            sender.run();
            sender.acknowledge(TWO, first);
            var deltas = sender.sentTo(TWO).getFirst().id();
            sender.acknowledge(TWO, new SnapshotAck(TERM, deltas, 0, Outcome.RECEIVED, 9));
            assertThat(sender.reports()).containsExactly(new Event.SnapshotFailed(TWO));

            sender.begin(TWO);
            sender.run();
            sender.acknowledge(TWO, first);

            assertThat(sender.sentTo(TWO).getFirst().id()).isEqualTo(sender.latest());
        }
    }

    @Test
    void sendsOnlyTheDeltasThatAReceiverLacks(@TempDir Path directory) throws IOException {
        try (var store = DiskSnapshots.open(FileDisk.open(directory))) {
            var sender = new LoneSender(LIMITS, store);
            try (var delta =
                    store.extend(
                            new SnapshotMetadata(
                                    new EntryId(2, 15),
                                    requireNonNull(store.latest()).membership()))) {
                delta.stream().write(new byte[500]);
                delta.finish();
            }
            sender.begin(TWO);
            sender.run();
            var whole = sender.latest();

            sender.acknowledge(TWO, new SnapshotAck(TERM, whole, 0, Outcome.RECEIVED, 8));
            assertThat(sender.sentTo(TWO).getFirst().id()).isEqualTo(whole);

            sender.begin(THREE);
            sender.run();
            sender.acknowledge(THREE, new SnapshotAck(TERM, whole, 0, Outcome.RECEIVED, 12));
            var probe = sender.sentTo(THREE).getFirst();
            assertThat(probe.id().after()).isEqualTo(9);
            assertThat(probe.id().bytes()).isEqualTo(500);
            assertThat(probe.metadata().last()).isEqualTo(whole.last());
            sender.acknowledge(THREE, new SnapshotAck(TERM, probe.id(), 0, Outcome.RECEIVED, 12));
            assertThat(sender.positions(THREE)).containsExactly(0L);
            assertThat(sender.sentTo(THREE).getFirst().contentBytes()).isEqualTo(500);
        }
    }

    @Test
    void usesTheConfiguredChunkTimeout() {
        assertThat(LIMITS.withChunkTimeout(Duration.ofMillis(20)).chunkTimeoutNanos())
                .isEqualTo(20_000_000);
    }
}
