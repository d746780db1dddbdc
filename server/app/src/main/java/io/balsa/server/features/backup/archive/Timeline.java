package io.balsa.server.features.backup.archive;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;

import io.balsa.kv.store.model.Bytes;
import io.balsa.server.features.backup.archive.Archive.DamagedObjectException;
import io.balsa.server.features.backup.archive.Archive.Decoded;
import io.balsa.server.service.backup.format.Contents;
import io.balsa.server.service.backup.format.Envelope;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The objects that one cluster writes, which have a directory to themselves. Thread-safe.
///
///     object = "balsa" version:1 envelope tag:32
///
/// The checksum in the name detects damage without any key. The tag authenticates the name and all
/// before it; see [Keyring]. Only the envelope may change with the version, so that every release
/// can tell a newer object from a damaged or a forged one.
///
/// @param name of the directory; empty if the store is that directory
public record Timeline(ObjectStore store, Keyring keys, String name) {
    private static final Bytes MAGIC = Bytes.of("balsa");
    private static final int VERSION = 1;
    private static final int PAGE_NAMES = 10_000;
    private static final int REPLACEMENTS_MAX = 100;

    /// The subdirectories of a timeline.
    public enum Kind {
        CHANGES,
        CHECKPOINTS,
        VALUES;

        String directory() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// What a subdirectory holds.
    ///
    /// @param names in order, without the replacements of listed objects
    public record Listing(List<ObjectName> names, List<Notice> notices) {}

    /// An object that is ready for its upload.
    public record Sealed(Kind kind, ObjectName name, Bytes content) {}

    /// An object that has been verified.
    public record Opened(String path, Envelope envelope, boolean isEncrypted) {
        /// What a checkpoint names.
        public List<ValueObject> values() throws DamagedObjectException {
            var values = new ArrayList<ValueObject>();
            for (var reference : envelope.getValuesList()) {
                values.add(ValueObject.of(reference, path));
            }
            return values;
        }
    }

    /// An object's name in the store.
    public String path(Kind kind, Object fileName) {
        return (name.isEmpty() ? "" : name + "/") + kind.directory() + "/" + fileName;
    }

    /// Lists the objects with these numbers. Only an open end includes the notices.
    public Listing list(Kind kind, long first, long last) throws IOException {
        var listing = new Listing(new ArrayList<>(), new ArrayList<>());
        var page = List.of(ObjectName.prefix(first));
        do {
            page = store.list(path(kind, ""), page.getLast(), PAGE_NAMES);
            for (var fileName : page) {
                var found = ObjectName.parse(fileName);
                if (found == null) {
                    Optional.ofNullable(Notice.parse(fileName)).ifPresent(listing.notices::add);
                } else if (found.number() > last) {
                    return listing;
                } else if (listing.names.isEmpty()
                        || !listing.names.getLast().key().equals(found.key())) {
                    listing.names.add(found);
                }
            }
        } while (page.size() == PAGE_NAMES);
        return listing;
    }

    /// Encrypts and authenticates an object.
    ///
    /// @param names gives its name, from a hash of its content
    public Sealed seal(
            Kind kind, Envelope.Builder envelope, Contents contents, LongFunction<ObjectName> names)
            throws IOException {
        var message =
                envelope.setTimeline(name)
                        .setBody(keys.cipher().encrypt(contents.toByteString()))
                        .build();
        var start = MAGIC.size() + 1;
        var end = start + message.getSerializedSize();
        var bytes =
                ByteBuffer.allocate(end + Keyring.TAG_BYTES)
                        .put(MAGIC.buffer())
                        .put((byte) VERSION);
        message.writeTo(CodedOutputStream.newInstance(bytes.array(), start, end - start));
        var named = names.apply(hash(bytes.slice(0, end)));
        bytes.put(end, keys.tag(kind + named.stem(), bytes.slice(0, end)));
        return new Sealed(
                kind, named.withChecksum(hash(bytes.clear())), Bytes.owning(bytes.array()));
    }

    private static long hash(ByteBuffer bytes) {
        return sha256(bytes).getLong();
    }

    static ByteBuffer sha256(ByteBuffer bytes) {
        try {
            var digest = MessageDigest.getInstance("SHA-256");
            digest.update(bytes.duplicate());
            return ByteBuffer.wrap(digest.digest());
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /// The id of a change object.
    public static long chain(long parent, long content) {
        return hash(ByteBuffer.allocate(2 * Long.BYTES).putLong(parent).putLong(content).flip());
    }

    /// Uploads an object, and reads it back.
    public void put(Sealed object) throws IOException {
        var path = path(object.kind, object.name);
        store.put(path, object.content.array());
        try {
            if (!Arrays.equals(store.get(path), object.content.array())) {
                throw new IOException(path + " differs from what was just uploaded");
            }
        } catch (DamagedObjectException missing) {
            throw new IOException(path + " is missing just after its upload", missing);
        }
    }

    public void put(Notice notice) throws IOException {
        store.put(path(Kind.CHANGES, notice.name()), new byte[0]);
    }

    public void delete(Notice notice) throws IOException {
        store.delete(List.of(path(Kind.CHANGES, notice.name())));
    }

    /// Downloads and verifies an object or, failing that, a replacement. Decrypts nothing.
    ///
    /// @throws DamagedObjectException if none is intact
    public Opened open(Kind kind, ObjectName wanted) throws IOException {
        try {
            return openExactly(kind, wanted);
        } catch (DamagedObjectException damage) {
            for (var other : versionsOf(kind, wanted)) {
                try {
                    if (!other.equals(wanted) && other.end().equals(wanted.end())) {
                        return openExactly(kind, other);
                    }
                } catch (DamagedObjectException also) {
                    damage.addSuppressed(also);
                }
            }
            throw damage;
        }
    }

    /// Whether the last intact object of a kind is encrypted.
    public boolean endsEncrypted(Kind kind) throws IOException {
        for (var object : list(kind, 0, Long.MAX_VALUE).names.reversed()) {
            try {
                return open(kind, object).isEncrypted;
            } catch (DamagedObjectException _) {
                // The one before it tells.
            }
        }
        return false;
    }

    private List<ObjectName> versionsOf(Kind kind, ObjectName object) throws IOException {
        return store.list(path(kind, ""), object.key(), REPLACEMENTS_MAX).stream()
                .filter(each -> each.startsWith(object.key()))
                .flatMap(each -> Stream.ofNullable(ObjectName.parse(each)))
                .toList();
    }

    private Opened openExactly(Kind kind, ObjectName object) throws IOException {
        var path = path(kind, object);
        var bytes = ByteBuffer.wrap(store.get(path));
        var start = MAGIC.size() + 1;
        var end = bytes.limit() - Keyring.TAG_BYTES;
        if (end < start || hash(bytes) != object.checksum()) {
            throw new DamagedObjectException(path, "is damaged: checksum mismatch", null);
        }
        var tag = Arrays.copyOfRange(bytes.array(), end, bytes.limit());
        var isTagged = !Arrays.equals(tag, new byte[tag.length]);
        if (!keys.accepts(kind + object.stem(), bytes.slice(0, end), tag)) {
            throw DamagedObjectException.ofKey(
                    path,
                    isTagged
                            ? "is forged, or was not written with this key: add the"
                                    + " right one to the key file"
                            : "is forged, or was written without a key: if the backup"
                                    + " had none then, omit the key file");
        }
        if (!bytes.slice(0, start - 1).equals(MAGIC.buffer())) {
            throw new DamagedObjectException(path, "is malformed", null);
        } else if (bytes.get(start - 1) != VERSION) {
            throw new IOException(
                    "%s has format version %d: use a newer version of Balsa"
                            .formatted(path, bytes.get(start - 1)));
        }
        try {
            var envelope = Envelope.parseFrom(aliasing(bytes.slice(start, end - start)));
            if (!name.isEmpty() && !envelope.getTimeline().equals(name)) {
                throw new DamagedObjectException(path, "belongs to another timeline", null);
            }
            return new Opened(path, envelope, isTagged);
        } catch (InvalidProtocolBufferException malformed) {
            throw new DamagedObjectException(path, "is malformed", malformed);
        }
    }

    private static CodedInputStream aliasing(ByteBuffer bytes) {
        var in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
        in.enableAliasing(true);
        return in;
    }

    /// Decrypts an object.
    Decoded decode(Opened object) throws DamagedObjectException {
        if (object.isEncrypted && keys.isEmpty()) {
            throw DamagedObjectException.ofKey(
                    object.path, "is encrypted, and needs a key file: give it with --key-file");
        } else if (!keys.cipher().canDecrypt()) {
            throw DamagedObjectException.ofKey(
                    object.path,
                    "needs the age identity: the key file has only the key for writing");
        }
        try {
            var in = keys.cipher().decrypt(object.envelope.getBody()).newCodedInput();
            in.enableAliasing(true);
            return Decoded.of(Contents.parseFrom(in));
        } catch (IOException | BufferUnderflowException | IllegalArgumentException unreadable) {
            throw new DamagedObjectException(
                    object.path, "cannot be read: " + unreadable.getMessage(), unreadable);
        }
    }

    Decoded read(Kind kind, ObjectName object) throws IOException {
        return decode(open(kind, object));
    }

    /// Deletes objects with their replacements.
    ///
    /// @param afterEach runs after each deletion
    /// @throws AccessDeniedException if the store does not allow that, or not yet
    public void deleteIf(
            Kind kind, long lastNumber, Predicate<ObjectName> isUnused, Runnable afterEach)
            throws IOException {
        var page = List.of("");
        do {
            page = store.list(path(kind, ""), page.getLast(), PAGE_NAMES);
            var isLast = false;
            for (var fileName : page) {
                var found = ObjectName.parse(fileName);
                isLast |= found != null && found.number() > lastNumber;
                if (found != null && !isLast && isUnused.test(found)) {
                    store.delete(List.of(path(kind, fileName)));
                    afterEach.run();
                }
            }
            page = isLast ? List.of() : page;
        } while (page.size() == PAGE_NAMES);
    }

    /// An empty object that tells all who list the changes of a timeline what has happened to it.
///
///     notice-TIME-KEEP_UNTIL-KIND-SUBJECT
///
/// @param keepUntilMillis nothing of the timeline may expire before this Unix time
    public record Notice(long millis, long keepUntilMillis, Event kind, String subject) {
        private static final Pattern PATTERN =
                Pattern.compile("notice-([0-9T.]+Z)-([0-9T.]+Z)-(fork|gap)-([0-9a-f-]{1,40})");

        /// What has happened.
        public enum Event {
            /// Two writers have met. The subject is the other one's timeline.
            FORK,

            /// Damage could not be repaired. The subject is the revision that the backup had then.
            GAP
        }

        /// Null if `name` is not that of a notice.
        static @Nullable Notice parse(String name) {
            var parts = PATTERN.matcher(name);
            try {
                return parts.matches()
                        ? new Notice(
                                ObjectName.TIME.parse(parts.group(1), Instant::from).toEpochMilli(),
                                ObjectName.TIME.parse(parts.group(2), Instant::from).toEpochMilli(),
                                Event.valueOf(parts.group(3).toUpperCase(Locale.ROOT)),
                                parts.group(4))
                        : null;
            } catch (DateTimeParseException _) {
                return null;
            }
        }

        String name() {
            return String.join(
                    "-",
                    "notice",
                    ObjectName.TIME.format(Instant.ofEpochMilli(millis)),
                    ObjectName.TIME.format(Instant.ofEpochMilli(keepUntilMillis)),
                    kind.name().toLowerCase(Locale.ROOT),
                    subject);
        }

        /// For the operator.
        public String description() {
            var what =
                    switch (kind) {
                        case FORK ->
                                "a copy of the cluster, or another writer, used the same"
                                        + " timeline; the other one is now in %s";
                        case GAP ->
                                "objects were damaged, and some revisions before %s cannot"
                                        + " be restored";
                    };
            return "at %s, %s"
                    .formatted(
                            Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS),
                            what.formatted(subject));
        }
    }
}
