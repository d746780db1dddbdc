package io.balsa.server.features.backup.archive;

import io.balsa.kv.store.model.ValueAddress;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/// The name of an object. Names alone tell what can be restored, and whether two writers have met.
///
///     NUMBER-ID-PARENT-AFTER-REVISION-TIME.CHECKSUM
///
/// Change objects are numbered from 1, and chained by hash. A checkpoint has the name of the change
/// object whose final state it holds, with the checkpoint that it builds on as its parent. A value
/// object has that of the checkpoint that it was written for, with a random id. A replacement of a
/// damaged object has the same number and id, and another checksum.
///
/// @param id of a change object: a hash of its content and its parent's id
/// @param start the address of its first change, or [#GAP]
/// @param end the address after its last change. A large revision takes several objects
/// @param millis a Unix time at which its changes existed
/// @param checksum the start of the SHA-256 of the stored bytes
public record ObjectName(
        long number,
        long id,
        long parent,
        ValueAddress start,
        ValueAddress end,
        long millis,
        long checksum) {
    /// The [#start] of an object that continues nothing: the first of its timeline, or the first
    /// after changes were compacted before they were uploaded. It needs a checkpoint.
    public static final ValueAddress GAP = ValueAddress.startOf(1);

    /// The parent of the first object.
    public static final ObjectName ROOT = new ObjectName(0, 0, 0, GAP, GAP, 0, 0);

    static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT)
                    .withZone(ZoneOffset.UTC);

    private static final Pattern PATTERN =
            Pattern.compile(
                    "(\\d{12})-(HEX)-(HEX)-(ADDRESS)-(ADDRESS)-([0-9T.]+Z)\\.(HEX)"
                            .replace("HEX", "[0-9a-f]{16}")
                            .replace("ADDRESS", "\\d{1,19}(?:_\\d{1,9})?"));

    /// Null if `text` is no such name.
    public static @Nullable ObjectName parse(String text) {
        var parts = PATTERN.matcher(text);
        try {
            return parts.matches()
                    ? new ObjectName(
                            Long.parseLong(parts.group(1)),
                            HexFormat.fromHexDigitsToLong(parts.group(2)),
                            HexFormat.fromHexDigitsToLong(parts.group(3)),
                            address(parts.group(4)),
                            address(parts.group(5)),
                            TIME.parse(parts.group(6), Instant::from).toEpochMilli(),
                            HexFormat.fromHexDigitsToLong(parts.group(7)))
                    : null;
        } catch (NumberFormatException | DateTimeParseException _) {
            return null;
        }
    }

    private static ValueAddress address(String text) {
        var parts = text.split("_", -1);
        return new ValueAddress(
                Long.parseLong(parts[0]) + 1, parts.length == 1 ? 0 : Integer.parseInt(parts[1]));
    }

    /// The last complete revision, and how many changes of the next one precede the address.
    private static String text(ValueAddress address) {
        return (address.revision() - 1)
                + (address.subRevision() == 0 ? "" : "_" + address.subRevision());
    }

    /// The last revision that is complete with this object.
    public long revision() {
        return end.revision() - 1;
    }

    public Instant time() {
        return Instant.ofEpochMilli(millis);
    }

    public boolean isGap() {
        return start.equals(GAP);
    }

    /// Whether no change is missing between `previous` and this change object.
    public boolean continues(ObjectName previous) {
        return number == previous.number + 1 && parent == previous.id && start.equals(previous.end);
    }

    /// What this change object tells of its parent: the number, the id and the end.
    public ObjectName predecessor() {
        return new ObjectName(number - 1, parent, 0, GAP, start, 0, 0);
    }

    /// The name of a change object that continues this one.
    public ObjectName next(long nextId, ValueAddress nextEnd, long nextMillis) {
        return new ObjectName(number + 1, nextId, id, end, nextEnd, nextMillis, 0);
    }

    public ObjectName with(long otherId, long otherParent) {
        return new ObjectName(number, otherId, otherParent, start, end, millis, 0);
    }

    ObjectName withChecksum(long sum) {
        return new ObjectName(number, id, parent, start, end, millis, sum);
    }

    /// Precedes all names with this number.
    static String prefix(long number) {
        return String.format(Locale.ROOT, "%012d-", number);
    }

    /// What it shares with its replacements.
    public String key() {
        return prefix(number) + HexFormat.of().toHexDigits(id);
    }

    /// All but the checksum.
    String stem() {
        return String.join(
                "-",
                key(),
                HexFormat.of().toHexDigits(parent),
                text(start),
                text(end),
                TIME.format(time()));
    }

    @Override
    public String toString() {
        return stem() + "." + HexFormat.of().toHexDigits(checksum);
    }
}
