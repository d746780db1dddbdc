package io.balsa.simulator.fault;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.balsa.kv.store.model.VersionFormat;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.world.Choice;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/// Flips one bit in the revision files of a member.
public record BitRot(SimulatedServer member, Ledger ledger, SplittableRandom random) {
    private static final int HEADER_BYTES = 2 * Integer.BYTES;
    private static final int RECORD_BYTES_MIN = 40;

    /// Returns the name of the file, or null if no file has any content.
    @Nullable String inflict() {
        try {
            var names = new ArrayList<>(revisionFiles(member));
            while (!names.isEmpty()) {
                var name = names.remove(random.nextInt(names.size()));
                var content = content(name);
                if (!content.isEmpty()) {
                    var bit = (long) Byte.SIZE * position(content) + random.nextInt(Byte.SIZE);
                    member.flipBit(name, bit);
                    return name;
                }
            }
            return null;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /// Flips a bit of a record whose revision is not `spared` yet, and adds that revision.
    public void inflictOnAnother(Set<Long> spared) {
        try {
            var names = revisionFiles(member);
            // A member that starts writes its newest files again, from its log.
            for (var name : member.isUp() ? names.reversed() : names) {
                var records = ByteBuffer.wrap(content(name).getBytes(ISO_8859_1));
                while (records.remaining() > RECORD_BYTES_MIN
                        && records.getInt(records.position()) > 0) {
                    var start = records.position();
                    var metadataBytes = records.getInt();
                    var revision =
                            VersionFormat.readNumber(records.position(start + HEADER_BYTES + 1));
                    VersionFormat.readNumber(records);
                    var end =
                            start
                                    + HEADER_BYTES
                                    + metadataBytes
                                    + VersionFormat.readNumber(records);
                    if (end <= start || end > records.limit()) {
                        break;
                    } else if (random.nextInt(3) == 0 && spared.add(revision)) {
                        member.flipBit(
                                name, random.nextLong((long) Byte.SIZE * start, Byte.SIZE * end));
                        return;
                    }
                    records.position((int) end);
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static List<String> revisionFiles(SimulatedServer member) throws IOException {
        return member.storeDisk().list().stream()
                .filter(name -> name.endsWith(".rev") || name.endsWith(".tail"))
                .toList();
    }

    /// Values are tiny here, so the latest ones are preferred. Otherwise nearly all flips would hit
    /// metadata, or history that no client reads.
    private int position(String content) {
        var positions = new ArrayList<Integer>();
        for (var keyValue : ledger.keyValuesAt(ledger.revision()).values()) {
            var value = new String(keyValue.value().array(), ISO_8859_1);
            var start = content.lastIndexOf(value);
            if (start >= 0 && !value.isEmpty()) {
                positions.add(start + random.nextInt(value.length()));
            }
        }
        return positions.isEmpty() || random.nextInt(3) == 0
                ? random.nextInt(content.length())
                : Choice.any(positions, random);
    }

    private String content(String name) throws IOException {
        try (var file = member.storeDisk().open(name)) {
            var bytes = new byte[Math.toIntExact(file.size())];
            file.read(0, ByteBuffer.wrap(bytes));
            return new String(bytes, ISO_8859_1);
        }
    }
}
