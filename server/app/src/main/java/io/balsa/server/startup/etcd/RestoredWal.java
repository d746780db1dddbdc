package io.balsa.server.startup.etcd;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;

import io.balsa.server.service.join.InitialCluster;
import io.balsa.server.service.membership.PeerUrls;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// The write-ahead log that `etcdutl snapshot restore` leaves: who the members of the new cluster
/// are, and which of them owns the directory.
///
/// Its records are always the same: a header, one entry that adds each member, the hard state, and
/// a snapshot marker. etcd appends to it before it acknowledges any write. So while the log has
/// exactly these records, the database holds everything.
///
/// @param cluster etcd's id of the new cluster
/// @param name the member that owns the directory
record RestoredWal(long cluster, String name, InitialCluster members) {
    /// The types of the records: checksum, metadata, snapshot, entries, hard state, snapshot.
    private static final Pattern RECORD_TYPES = Pattern.compile("4152+35");

    private static final int METADATA = 1;
    private static final int ENTRY = 2;
    private static final int MEMBERSHIP_ENTRY = 1;

    /// Far more than the records of a restore take. The rest of the file is preallocated.
    private static final int BYTES_MAX = 1 << 20;

    /// The segments of any log of etcd in `directory`.
    static List<Path> segments(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (var files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".wal")).toList();
        }
    }

    /// Empty if the log is missing or damaged, or if etcd has written to it.
    static Optional<RestoredWal> read(Path directory) throws IOException {
        var segments = segments(directory);
        if (segments.size() != 1) {
            return Optional.empty();
        }
        try (var in = Files.newInputStream(segments.getFirst())) {
            var bytes = ByteBuffer.wrap(in.readNBytes(BYTES_MAX)).order(LITTLE_ENDIAN);
            return Optional.ofNullable(parse(records(bytes)));
        } catch (InvalidProtocolBufferException _) {
            return Optional.empty();
        }
    }

    private record WalRecord(long type, ByteString data) {}

    /// Each record follows its length, whose highest byte says how much padding follows the record.
    /// Its checksum covers the data of all records so far.
    private static List<WalRecord> records(ByteBuffer bytes) throws InvalidProtocolBufferException {
        var records = new ArrayList<WalRecord>();
        var checksum = new CRC32C();
        while (bytes.remaining() >= Long.BYTES && bytes.getLong(bytes.position()) != 0) {
            var frame = bytes.getLong();
            var length = frame & (-1L >>> Byte.SIZE);
            var padding = (int) (frame >>> (Long.SIZE - Byte.SIZE)) % Long.BYTES;
            if (length + padding + Long.BYTES > bytes.remaining()) {
                throw new InvalidProtocolBufferException("a record is too long");
            }
            var fields = UnknownFieldSet.parseFrom(ByteString.copyFrom(bytes, (int) length));
            bytes.position(bytes.position() + padding);
            var record = new WalRecord(number(fields, 1), bytes(fields, 3));
            checksum.update(record.data.asReadOnlyByteBuffer());
            if (checksum.getValue() != number(fields, 2)) {
                throw new InvalidProtocolBufferException("a checksum does not match");
            }
            records.add(record);
        }
        return records;
    }

    private static @Nullable RestoredWal parse(List<WalRecord> records) throws IOException {
        var types = new StringBuilder();
        records.forEach(record -> types.append(record.type));
        if (!RECORD_TYPES.matcher(types).matches()) {
            return null;
        }
        var metadata = UnknownFieldSet.parseFrom(records.get(METADATA).data);
        var members = new TreeMap<String, PeerUrls>();
        String own = null;
        for (var record : records.stream().filter(each -> each.type == ENTRY).toList()) {
            var entry = UnknownFieldSet.parseFrom(record.data);
            if (number(entry, 1) != MEMBERSHIP_ENTRY) {
                return null;
            }
            var change = UnknownFieldSet.parseFrom(bytes(entry, 4));
            var member = JsonMapper.builder().build().readTree(bytes(change, 4).toByteArray());
            var name = member.path("name").asText();
            var urls = new ArrayList<String>();
            member.path("peerURLs").forEach(url -> urls.add(url.asText()));
            members.put(name, new PeerUrls(urls));
            if (number(change, 3) == number(metadata, 1)) {
                own = name;
            }
        }
        return own == null
                ? null
                : new RestoredWal(number(metadata, 2), own, new InitialCluster(members));
    }

    private static long number(UnknownFieldSet message, int field) {
        var values = message.getField(field).getVarintList();
        return values.isEmpty() ? 0 : values.getLast();
    }

    private static ByteString bytes(UnknownFieldSet message, int field) {
        var values = message.getField(field).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }
}
