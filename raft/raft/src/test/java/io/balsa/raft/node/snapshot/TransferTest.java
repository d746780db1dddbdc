package io.balsa.raft.node.snapshot;

import static io.balsa.raft.node.snapshot.TransferGroup.BYTES;
import static io.balsa.raft.node.snapshot.TransferGroup.LAST;
import static io.balsa.raft.node.snapshot.TransferGroup.LIMITS;
import static io.balsa.raft.node.snapshot.TransferGroup.SECOND;
import static io.balsa.raft.node.snapshot.TransferGroup.TERM;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.base.disk.FileDisk;
import io.balsa.raft.core.Event;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage.Block;
import io.balsa.raft.net.PeerMessage.BlockRequest;
import io.balsa.raft.net.PeerMessage.SnapshotAck;
import io.balsa.raft.net.PeerMessage.SnapshotOffer;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;
import io.balsa.raft.node.snapshot.TransferGroup.Member;
import io.balsa.raft.node.snapshot.TransferGroup.Sent;
import io.balsa.raft.spi.StateFiles;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/// A snapshot and its files on their way from a leader to a follower, in virtual time.
class TransferTest {
    private static final EntryId LATER = new EntryId(2, 19);
    private static final String SNAPSHOT = "/snapshot";

    private final TransferGroup group = new TransferGroup();
    private final MemoryFiles offered = new MemoryFiles();
    private final MemoryFiles received = new MemoryFiles();
    private Member leader = group.new Member(1, DiskSnapshots.inMemory(), offered, LIMITS);
    private Member follower = group.new Member(2, DiskSnapshots.inMemory(), received, LIMITS);

    TransferTest() throws IOException {
        leader.takeSnapshot(LAST);
    }

    private byte[] add(String name, int bytes) {
        var content = new byte[bytes];
        new SplittableRandom(name.hashCode()).nextBytes(content);
        offered.add(name, content);
        return content;
    }

    private void limitLeader(SnapshotTransferLimits limits) {
        leader = group.new Member(1, leader.store, offered, limits);
    }

    private Member another(long id) {
        return group.new Member(id, DiskSnapshots.inMemory(), new MemoryFiles(), LIMITS);
    }

    private void transfer() {
        leader.sendTo(follower);
        awaitSuccess();
    }

    private void awaitSuccess() {
        group.await(() -> !follower.reports.isEmpty() && leader.sender.progress().isEmpty());
        assertThat(leader.reports).isEmpty();
        assertThat(follower.reports)
                .containsOnly(
                        new Event.SnapshotReceived(
                                leader.id, TERM, requireNonNull(follower.store.latest())));
        for (var file : offered.contents.keySet()) {
            assertThat(received.bytesOf(file)).isEqualTo(offered.bytesOf(file));
        }
        assertThat(offered.open).isZero();
        assertThat(received.open).isZero();
    }

    private void assertFails() {
        leader.sendTo(follower);
        group.await(() -> !leader.reports.isEmpty());
        assertThat(leader.reports).containsExactly(new Event.SnapshotFailed(follower.id));
        assertThat(follower.reports).isEmpty();
        assertThat(offered.open).isZero();
        leader.reports.clear();
    }

    private long arrived(Member member) {
        var progress = leader.sender.progress().get(member.id);
        return progress == null ? 0 : progress.arrivedBytes();
    }

    /// The follower has a part of the snapshot, and is then cut off.
    private void interrupt() {
        leader.sendTo(follower);
        group.await(() -> arrived(follower) > 0);
        group.copies =
                sent -> sent.to().equals(follower.id) || sent.from().equals(follower.id) ? 0 : 1;
    }

    enum Fault {
        LOST,
        DUPLICATED,
        LATE,
        RECEIVER_RESTARTS,
        SENDER_RESTARTS
    }

    @ParameterizedTest
    @EnumSource
    void survivesAFaultAtEveryMessage(Fault fault) throws IOException {
        var at = 0;
        while (new TransferTest().survives(fault, at)) {
            at++;
        }
        assertThat(at).isGreaterThan(30);
    }

    /// Returns false if the transfer has fewer messages.
    private boolean survives(Fault fault, int message) {
        add("first", 2_500);
        add("second", 700);
        var count = new AtomicInteger();
        var hit = new ArrayList<Sent>();
        group.copies =
                sent -> {
                    if (count.getAndIncrement() != message) {
                        return 1;
                    }
                    hit.add(sent);
                    return fault == Fault.DUPLICATED ? 2 : 0;
                };
        leader.sendTo(follower);
        group.await(() -> !hit.isEmpty() || !follower.reports.isEmpty());
        if (fault == Fault.RECEIVER_RESTARTS && follower.reports.isEmpty()) {
            follower = group.new Member(2, follower.store, received, LIMITS);
        } else if (fault == Fault.SENDER_RESTARTS) {
            limitLeader(LIMITS);
            leader.sendTo(follower);
        }
        group.pass(SECOND + SECOND / 200);
        if (fault == Fault.LATE) {
            group.sent.addAll(hit);
        }
        group.pass(3 * SECOND);
        awaitSuccess();
        // A restart keeps the whole blocks of a snapshot file, and this one is smaller than a
        // block.
        var repeated = fault == Fault.RECEIVER_RESTARTS ? group.sentBytes(SNAPSHOT) - BYTES : 0;
        assertThat(repeated).isLessThanOrEqualTo(BYTES);
        assertThat(group.sentBytes("") - repeated)
                .isLessThan(BYTES + 3_200 + 3L * LIMITS.windowBytes());
        return !hit.isEmpty();
    }

    @Test
    void fetchesOnlyWhatIsLackingAndTheSnapshotOnceThatIsDurable() {
        add("file-lacking", 1_500);
        received.add("file-whole", add("file-whole", 5_000));
        add("file-empty", 0);
        received.add("file-partial", add("file-partial", 5_000));
        received.contents.values().stream().skip(1).forEach(partial -> partial.position(4_300));
        leader.sendTo(follower);

        group.await(() -> received.finished > 0);
        assertThat(group.sentBytes(SNAPSHOT)).isZero();
        awaitSuccess();

        assertThat(group.sentBytes("file-")).isEqualTo(1_500 + 700);
        assertThat(group.sentBytes(SNAPSHOT)).isEqualTo(BYTES);
    }

    @Test
    void fetchesAManifestOfManyBlocks() {
        for (var number = 0; number < 3_000; number++) {
            add("file-ü-" + number, number % 20);
        }
        transfer();
    }

    @Test
    void keepsAWindowInFlightOfBlocksThatBothMembersAllow() {
        limitLeader(LIMITS.withChunkBytes(400));
        group.copies = sent -> sent.message() instanceof Block ? 0 : 1;
        leader.sendTo(follower);

        group.pass(SECOND / 2);

        assertThat(group.sentBytes(SNAPSHOT)).isEqualTo(3 * 400);
    }

    @Test
    void reportsExactlyWhatHasArrivedAndWakesUpForTheTimeout() {
        limitLeader(LIMITS.withChunkTimeout(Duration.ofMillis(700)));
        group.copies =
                sent ->
                        sent.message() instanceof Block block && block.request().position() >= 4_000
                                ? 0
                                : 1;
        leader.sendTo(follower);

        group.pass(SECOND / 10);

        assertThat(arrived(follower)).isEqualTo(4_000);
        assertThat(leader.sender.run(group.now))
                .isBetween(7 * SECOND / 10, group.now + 7 * SECOND / 10);
    }

    /// The last block of each window waits for longer than the timeout.
    @Test
    void staysWithinItsRateWithoutRepeatingBlocks() {
        limitLeader(LIMITS.withBytesPerSecondMax(1_500));

        transfer();

        assertThat(group.now).isGreaterThan((BYTES - 4_000) * SECOND / 1_500);
        assertThat(group.sentBytes(SNAPSHOT)).isEqualTo(BYTES);
    }

    @Test
    void servesARepairAheadOfTheRateLimit() {
        add("file", 5_000);
        limitLeader(LIMITS.withBytesPerSecondMax(1));
        leader.sendTo(follower);
        group.pass(SECOND / 2);
        var before = group.sentBytes("file");

        follower.send(leader.id, new BlockRequest("file", 0, 100, false));
        group.step();

        assertThat(group.sentBytes("file")).isEqualTo(before + 100);
    }

    @Test
    void refusesABlockThatIsTooLargeOrOutsideAnOfferedFile() throws IOException {
        add("file", 100_000);
        interrupt();
        group.copies = sent -> sent.to().equals(leader.id) ? 1 : 0;
        String snapshot;
        try (var latest = requireNonNull(leader.store.open())) {
            snapshot = Manifest.fileOf(latest.id()).name();
        }

        for (var request :
                List.of(
                        new BlockRequest("file", 0, StateFiles.BLOCK_BYTES_MAX + 1, true),
                        new BlockRequest("file", Long.MAX_VALUE, 10, true),
                        new BlockRequest(snapshot, BYTES, 1, true))) {
            follower.send(leader.id, request);
            group.step();
            assertThat(group.sent)
                    .contains(new Sent(leader.id, follower.id, new Block(request, null)));
        }
    }

    /// Member 3 is down.
    @Test
    void fetchesAFileThatTheLeaderCannotReadFromAnotherMember() {
        var copies = new MemoryFiles();
        copies.add("file", add("file", 4_500));
        offered.isReadable = false;
        assertFails();
        group.new Member(4, DiskSnapshots.inMemory(), copies, LIMITS);

        transfer();
    }

    @Test
    void failsIfAFileIsShorterThanOffered() {
        add("file", 100);
        offered.contents.values().forEach(content -> content.position(99));
        assertFails();
    }

    @Test
    void failsIfOnlyTheReceiverHasFiles() {
        leader = group.new Member(1, leader.store, null, LIMITS);
        assertFails();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/manifest", SNAPSHOT})
    void rejectsContentThatDoesNotMatchItsNameAndStartsAgain(String name) {
        add("file", 100);
        group.copies =
                sent -> {
                    if (sent.message() instanceof Block(var request, var content)
                            && request.file().startsWith(name)
                            && requireNonNull(content).get(0) != 0) {
                        leader.send(
                                sent.to(),
                                new Block(request, ByteBuffer.allocate(request.length())));
                        return 0;
                    }
                    return 1;
                };
        assertFails();
        assertThat(follower.store.latest()).isNull();
        group.copies = _ -> 1;

        transfer();
    }

    @Test
    void rejectsEveryTruncatedManifest() throws IOException {
        var whole = Manifest.encode(List.of(new StateFiles.File("file", 7)));
        for (var bytes = 1; bytes < whole.remaining(); bytes++) {
            var part = whole.slice(0, bytes);
            assertThatThrownBy(() -> Manifest.decode(Manifest.fileOf(part), part))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void failsWhileTheDiskIsFullAndResumesLater() {
        add("file", 20_000);
        received.freeBytes = 12_000;
        assertFails();
        received.freeBytes = Long.MAX_VALUE;

        transfer();

        assertThat(group.sentBytes("file")).isLessThanOrEqualTo(20_000 + LIMITS.windowBytes());
    }

    @Test
    void abortsOnlyAfterAllAttemptsAndThenSendsTheLatest() throws IOException {
        interrupt();
        leader.takeSnapshot(LATER);
        group.pass(LIMITS.attemptsMax() * SECOND);
        assertThat(leader.reports).isEmpty();
        assertFails();
        group.copies = _ -> 1;

        transfer();

        assertThat(follower.latestIndex()).isEqualTo(LATER.index());
    }

    @Test
    void continuesWithTheSameSnapshotAlthoughThereIsANewerOneByThen() throws IOException {
        limitLeader(LIMITS.withAttemptsMax(120));
        interrupt();
        leader.takeSnapshot(LATER);
        leader.sender.onPurged(LAST.index());
        group.pass(60 * SECOND);
        group.copies = _ -> 1;

        transfer();

        assertThat(follower.latestIndex()).isEqualTo(LAST.index());
    }

    @Test
    void restartsWithTheLatestWhenTheLogDoesNotReachBackToItsSnapshot() throws IOException {
        interrupt();
        leader.takeSnapshot(LATER);
        leader.sender.onPurged(LAST.index() + 1);
        group.copies = _ -> 1;

        transfer();

        assertThat(follower.latestIndex()).isEqualTo(LATER.index());
    }

    @Test
    void restartsWithTheLatestForAnUnresponsiveMemberThatHasNothing() throws IOException {
        limitLeader(LIMITS.withAttemptsMax(120));
        group.copies = sent -> sent.message() instanceof SnapshotOffer ? 0 : 1;
        leader.sendTo(follower);
        group.pass(SECOND / 2);
        leader.takeSnapshot(LATER);
        group.pass(3 * SECOND);
        group.copies = _ -> 1;

        transfer();

        assertThat(follower.latestIndex()).isEqualTo(LATER.index());
    }

    /// The others respond, so they are not given up, however long they wait.
    @Test
    void limitsConcurrentTransfersAndQueuesTheRest() {
        limitLeader(LIMITS.withTransfersMax(1).withBytesPerSecondMax(1_200));
        var all = List.of(follower, another(3), another(4));
        all.forEach(leader::sendTo);

        group.await(() -> {
            assertThat(leader.sender.progress()).hasSizeLessThan(2);
            return all.stream().allMatch(member -> member.latestIndex() > 0);
        });

        assertThat(leader.reports).isEmpty();
    }

    @Test
    void givesTheSlotOfAnUnresponsiveMemberToAnotherUntilThatHasFinished() {
        limitLeader(LIMITS.withTransfersMax(1).withBytesPerSecondMax(1_200));
        var other = another(3);
        interrupt();
        leader.sendTo(other);
        group.await(() -> arrived(other) > 0);
        group.copies = _ -> 1;
        var before = arrived(follower);

        group.await(() -> other.latestIndex() > 0);

        assertThat(arrived(follower)).isLessThanOrEqualTo(before + LIMITS.windowBytes());
        awaitSuccess();
    }

    @Test
    void ignoresMessagesOfAnEarlierTerm() {
        interrupt();
        var offer =
                group.sent.stream()
                        .map(Sent::message)
                        .filter(SnapshotOffer.class::isInstance)
                        .map(SnapshotOffer.class::cast)
                        .findAny()
                        .orElseThrow();

        follower.receiver.onOffer(
                MemberId.of(3), new SnapshotOffer(TERM - 1, offer.id(), offer.metadata(), null, 1));
        leader.sender.onAck(
                follower.id, new SnapshotAck(TERM - 1, 0, offer.id(), 0, true), group.now);
        group.copies = _ -> 1;

        awaitSuccess();
        assertThat(group.sent).noneMatch(sent -> sent.to().equals(MemberId.of(3)));
    }

    @Test
    void abandonsATransferWhenALaterTermBegins() {
        add("file", 20_000);
        leader.sendTo(follower);
        group.await(() -> received.open > 0);

        follower.receiver.onTerm(TERM + 1);
        group.pass(2 * SECOND);

        assertThat(received.open).isZero();
        assertThat(follower.store.latest()).isNull();
        group.pass((LIMITS.attemptsMax() + 1L) * LIMITS.chunkTimeoutNanos());
        assertThat(offered.open).isZero();
    }

    @Test
    void fetchesNothingOfASnapshotThatItAlreadyHas() throws IOException {
        follower.takeSnapshot(LATER);

        transfer();

        assertThat(group.sentBytes("")).isZero();
    }

    @Test
    void opensNoFilesUnlessTheyMatchTheSnapshot() throws IOException {
        var behind =
                new FileSource(
                        leader.id, offered, leader.store, index -> index < LAST.index(), LIMITS);
        try (var latest = requireNonNull(leader.store.open())) {
            assertThatThrownBy(() -> behind.openFor(latest))
                    .isInstanceOf(FileSource.SnapshotChangingException.class);
        }

        offered.onOpen = () -> assertThatNoException().isThrownBy(() -> leader.takeSnapshot(LATER));
        assertFails();
    }

    private SnapshotStore withDelta(Path directory) throws IOException {
        var store = DiskSnapshots.open(FileDisk.open(directory));
        leader = group.new Member(1, store, offered, LIMITS);
        leader.takeSnapshot(LAST);
        leader.addDelta(LATER, 500);
        return store;
    }

    @ParameterizedTest
    @CsvSource({"8, 10500", "9, 500", "12, 500"})
    void sendsOnlyTheDeltasThatAReceiverLacks(long latest, long bytes, @TempDir Path directory)
            throws IOException {
        try (var _ = withDelta(directory)) {
            follower.takeSnapshot(new EntryId(2, latest));

            transfer();

            assertThat(group.sentBytes(SNAPSHOT)).isEqualTo(bytes);
            assertThat(follower.latestIndex()).isEqualTo(LATER.index());
        }
    }

    @Test
    void sendsTheWholeToAReceiverThatDistrustsItsSnapshot(@TempDir Path directory)
            throws IOException {
        try (var _ = withDelta(directory)) {
            follower.takeSnapshot(new EntryId(2, 12));
            follower.receiver.distrustLatest();

            transfer();

            assertThat(group.sentBytes(SNAPSHOT)).isEqualTo(10_500);
        }
    }

    @Test
    void rejectsDeltasThatContinueASnapshotThatItLacks(@TempDir Path directory) throws IOException {
        try (var _ = withDelta(directory)) {
            follower.takeSnapshot(LAST);
            leader.sendTo(follower);
            group.await(() -> !leader.sender.progress().isEmpty());
            follower = another(2);

            assertFails();
        }
    }

    @Test
    void sendsTheWholeWhenAMergedDeltaIsCorrupt(@TempDir Path directory) throws IOException {
        try (var _ = withDelta(directory)) {
            leader.takeSnapshot(LATER);
            follower.takeSnapshot(LAST);
            var file =
                    directory.resolve("%019d-%019d.delta".formatted(LATER.index(), LATER.term()));
            var bytes = Files.readAllBytes(file);
            bytes[bytes.length - 250] ^= 1;
            Files.write(file, bytes);
            assertFails();

            transfer();
        }
    }
}
