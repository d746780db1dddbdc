package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.sun.management.ThreadMXBean;

import io.balsa.base.disk.FileDisk;
import io.balsa.kv.store.KvStore;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.http.RequestDecoder;
import io.balsa.raft.log.repair.MemberStores;
import io.balsa.raft.log.repair.SegmentFiles;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;
import io.balsa.raft.testkit.world.SimulatedDisk;
import io.balsa.server.kernel.snapshot.SnapshotFile;
import io.balsa.server.kernel.snapshot.SnapshotFile.Checksum;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.kernel.snapshot.SnapshotWriter;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpObject;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// No decoder trusts a length before it has seen the bytes: a mutated input is read or rejected
/// with about as much memory as the intact one.
///
/// `-Dmutations.seconds=3600` fuzzes each decoder for an hour.
class MutatedInputsTest {
    private static final long SECONDS = Long.getLong("mutations.seconds", 0);
    private static final int ROUNDS = 1_000;
    private static final int SEGMENT_BYTES = 4_096;
    private static final int CHECKSUM_BYTES = 32;
    private static final long SPARE_BYTES = 1 << 20;
    private static final int[] LENGTHS = {0, -1, 1 << 16, 1 << 24, Integer.MAX_VALUE};
    private static final ThreadMXBean THREADS =
            ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    private final SplittableRandom random = new SplittableRandom(Long.getLong("mutations.seed", 1));
    private int rejections;

    @TempDir private Path directory;

    /// Reads on the calling thread, and rejects bad input with an [IOException].
    @FunctionalInterface
    private interface Decoder {
        void read(byte[] input) throws IOException;
    }

    /// Without the checksum, like a copied etcd database.
    @Test
    void aBackupIsReadOrRejected() throws IOException {
        var out = new ByteArrayOutputStream();
        var content = new ExampleState().content();
        new SnapshotWriter(content, 1, new EntryId(1, 1), Progress.IGNORED).writeTo(out);
        check(
                Arrays.copyOf(out.toByteArray(), out.size() - CHECKSUM_BYTES),
                input -> {
                    var file = Files.write(directory.resolve("backup"), input);
                    try (var backup =
                            SnapshotFile.open(
                                    FileDisk.openReadOnly(file),
                                    Progress.IGNORED,
                                    Checksum.OPTIONAL)) {
                        var _ = backup.auth();
                        var _ = backup.leases();
                        backup.keyValues(_ -> {});
                        backup.changes(_ -> {});
                    } finally {
                        Files.delete(file);
                    }
                });
    }

    /// A restore uses the same reader as a merge, but on another thread.
    @Test
    void aStateIsReadOrRejected() throws IOException {
        var merger = new KvStore().merger();
        check(
                new ExampleState().snapshot(),
                input ->
                        merger.merge(
                                () -> new ByteArrayInputStream(input),
                                OutputStream.nullOutputStream()));
    }

    @Test
    void theFilesOfAMemberAreReadOrRejected() throws IOException {
        var intact = filesOfAMember();
        var all = new ByteArrayOutputStream();
        intact.values().forEach(all::writeBytes);
        check(
                all.toByteArray(),
                input -> {
                    var disk = new SimulatedDisk(random);
                    var in = new ByteArrayInputStream(input);
                    for (var each : intact.entrySet()) {
                        var bytes = in.readNBytes(each.getValue().length);
                        try (var file = disk.create(each.getKey(), bytes.length)) {
                            file.write(0, ByteBuffer.wrap(bytes));
                        }
                    }
                    try (var stores = open(disk)) {
                        stores.verify();
                    }
                });
    }

    private static MemberStores open(SimulatedDisk disk) throws IOException {
        return MemberStores.open(new SegmentFiles(disk, SEGMENT_BYTES), disk, false);
    }

    private SortedMap<String, byte[]> filesOfAMember() throws IOException {
        var disk = new SimulatedDisk(random);
        var first = new EntryId(1, 1);
        var voters = Membership.ofVoters(new TreeMap<>(Map.of(MemberId.of(1), "127.0.0.1:1")));
        var metadata = new SnapshotMetadata(first, new MembershipEntry(first, voters));
        try (var stores = open(disk);
                var draft = stores.snapshots().begin(metadata)) {
            for (var last = 0L; last < 5; last++) {
                var entry = Entry.blank(new EntryId(1, last + 1));
                stores.log().write(new LogWrite(new Ballot(1, null), last, List.of(entry)));
            }
            draft.stream().write(new byte[100]);
            draft.finish();
        }
        var files = new TreeMap<String, byte[]>();
        for (var name : disk.list()) {
            try (var file = disk.open(name)) {
                var bytes = new byte[(int) file.size()];
                file.read(0, ByteBuffer.wrap(bytes));
                files.put(name, bytes);
            }
        }
        return files;
    }

    @Test
    void httpRequestsAreReadOrRejected() throws IOException {
        var requests =
                "POST /raft/vote HTTP/1.1\r\nHost: here\r\nContent-Length: 000000005\r\n\r\n12345"
                        + "POST /raft/append HTTP/1.1\r\nHost: here\r\n"
                        + "Transfer-Encoding: chunked\r\n\r\n"
                        + "0000003\r\nabc\r\n0\r\nLast: one\r\n\r\n";
        check(requests.getBytes(US_ASCII), this::readRequests);
    }

    private void readRequests(byte[] input) throws IOException {
        var channel = new EmbeddedChannel(new RequestDecoder(4 << 10));
        channel.config().setAllocator(new UnpooledByteBufAllocator(false)); // So that it counts.
        try {
            var cut = input.length / 3;
            channel.writeInbound(Unpooled.copiedBuffer(input, 0, cut));
            channel.writeInbound(Unpooled.copiedBuffer(input, cut, input.length - cut));
            for (var message : channel.inboundMessages()) {
                var result = ((HttpObject) message).decoderResult();
                if (result.isFailure()) {
                    throw new IOException(result.cause());
                }
            }
        } finally {
            channel.finishAndReleaseAll();
        }
    }

    private void check(byte[] intact, Decoder decoder) throws IOException {
        decoder.read(intact);
        var bytesMax = 2 * allocatedBytes(intact, decoder) + SPARE_BYTES;
        var used = IntStream.range(0, intact.length).filter(place -> intact[place] != 0).toArray();
        var end = System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
        for (var round = 0L; round < ROUNDS || System.nanoTime() < end; round++) {
            var input = mutated(intact, used);
            if (allocatedBytes(input, decoder)
                    > bytesMax) { // The first run may have loaded classes.
                assertThat(allocatedBytes(input, decoder))
                        .as("round %d", round)
                        .isLessThanOrEqualTo(bytesMax);
            }
        }
        assertThat(rejections).isPositive();
    }

    private long allocatedBytes(byte[] input, Decoder decoder) {
        var before = THREADS.getCurrentThreadAllocatedBytes();
        try {
            decoder.read(input);
        } catch (IOException _) {
            rejections++;
        }
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }

    /// @param used the positions that are not zero, because files have much padding
    private byte[] mutated(byte[] intact, int[] used) {
        var bytes = intact.clone();
        var buffer = ByteBuffer.wrap(bytes);
        for (var left = random.nextInt(1, 4); left > 0; left--) {
            var near = used[random.nextInt(used.length)] - random.nextInt(Integer.BYTES);
            var place = Math.clamp(near, 0, bytes.length - Integer.BYTES);
            var length = LENGTHS[random.nextInt(LENGTHS.length)];
            switch (random.nextInt(5)) {
                case 0 -> buffer.put(place, (byte) random.nextInt());
                case 1 -> buffer.put(place, intact[random.nextInt(intact.length)]);
                case 2 -> buffer.put(place, (byte) '7');
                case 3 -> buffer.putInt(place, length);
                default -> buffer.putInt(place, Integer.reverseBytes(length));
            }
        }
        return random.nextInt(10) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes;
    }
}
