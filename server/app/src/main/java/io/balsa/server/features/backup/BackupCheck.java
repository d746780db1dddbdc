package io.balsa.server.features.backup;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toSet;

import io.balsa.server.features.backup.BackupCheck.CheckSchedule.Item;
import io.balsa.server.features.backup.archive.Archive.DamagedObjectException;
import io.balsa.server.features.backup.archive.Branch;
import io.balsa.server.features.backup.archive.ObjectName;
import io.balsa.server.features.backup.archive.Timeline;
import io.balsa.server.features.backup.archive.Timeline.Kind;
import io.balsa.server.features.backup.archive.Timeline.Notice;
import io.balsa.server.features.backup.archive.Timeline.Sealed;
import io.balsa.server.features.backup.archive.ValueObject;
import io.balsa.server.kernel.snapshot.PacedScan;
import io.balsa.server.service.backup.format.BackupState;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Reads the backup back, and uploads again what is damaged or missing. What the store no longer
/// has becomes a gap, which a full checkpoint follows. It decrypts nothing. Its methods block, and
/// one thread at a time calls them.
///
/// Each object that the latest state needs is read once per period, if that fits the budget of one
/// full object per step. What is left of it goes to the earlier checkpoints, one after the other.
final class BackupCheck {
    private static final Logger LOG = LoggerFactory.getLogger(BackupCheck.class);

    /// A step reads at most this many objects, however small.
    private static final int STEP_OBJECTS_MAX = 64;

    private final ContinuousBackup backup;
    private final BackupLog log;
    private final Timeline timeline;
    private final ChangeUploader changes;
    private final CheckpointUploader checkpoints;
    private final CheckSchedule schedule;

    /// The earlier checkpoint that is being checked.
    private long olderNumber = Long.MAX_VALUE;

    private List<Notice> notices = List.of();
    private boolean knowsTheEnd;
    private boolean needsAudit = true;
    private boolean isDamaged;
    private long gaps;

    BackupCheck(
            ContinuousBackup backup,
            BackupLog log,
            Timeline timeline,
            ChangeUploader changes,
            CheckpointUploader checkpoints,
            CheckSchedule schedule) {
        this.backup = backup;
        this.log = log;
        this.timeline = timeline;
        this.changes = changes;
        this.checkpoints = checkpoints;
        this.schedule = schedule;
    }

    List<Notice> notices() {
        return notices;
    }

    /// Whether the latest [#checkEnd] has read the notices, and found no other writer.
    boolean knowsTheEnd() {
        return knowsTheEnd;
    }

    /// Whether damage has been found, and not dealt with yet.
    boolean isDamaged() {
        return isDamaged;
    }

    /// How often all objects were given up.
    long gaps() {
        return gaps;
    }

    void onUploaded(Sealed object, long millis) {
        schedule.add(Item.of(object.kind(), object.name()), millis);
    }

    /// Makes sure that the timeline ends with this cluster's objects. It needs a pin.
    ///
    /// @throws ForkException if it has others
    void checkEnd() throws IOException {
        knowsTheEnd = false;
        var latest = log.latest();
        var listed = requireNonNullElse(ObjectName.parse(log.state().getListed()), ObjectName.ROOT);
        var listing = timeline.list(Kind.CHANGES, listed.number(), Long.MAX_VALUE);
        notices = listing.notices();
        ForkException.checkEnd(listing.names(), latest);
        ForkException.check(listing.names(), List.of(listed, latest));
        knowsTheEnd = true;
        var expected =
                latest.number() - Math.max(1, listed.number()) + (changes.isSending() ? 0 : 1);
        needsAudit |= log.oldest() != null && listing.names().size() < expected;
        if (needsAudit) {
            audit();
            needsAudit = false;
            isDamaged = false;
            // Only now does the schedule have all objects.
            log.update(state -> state.setCheckedUnixMs(schedule.checkedMillis()));
        }
        log.update(state -> state.setListed(state.getLatest()));
    }

    /// Makes the next [#checkEnd] list all that the latest state needs.
    void auditSoon() {
        needsAudit = true;
    }

    /// Finds out by listing whether all exists that the latest state needs, and nothing later.
    private void audit() throws IOException {
        var latest = log.latest();
        ForkException.checkEnd(
                timeline.list(Kind.CHECKPOINTS, latest.number(), Long.MAX_VALUE).names(), latest);
        var checkpoint = log.checkpoint();
        if (checkpoint == null) {
            return;
        }
        var item = Item.of(Kind.CHECKPOINTS, checkpoint);
        var isNew = schedule.all(Kind.CHECKPOINTS).isEmpty();
        var checked = log.state().getCheckedUnixMs();
        try {
            var values = timeline.open(Kind.CHECKPOINTS, checkpoint).values();
            if (isNew) {
                checkpoints.reuse(values);
                schedule.add(item, checked);
                values.forEach(each -> schedule.add(Item.of(each), checked));
            }
        } catch (DamagedObjectException damage) {
            repair(List.of(item), damage.getMessage());
            return;
        }
        var existing = keys(timeline.list(Kind.VALUES, 0, Long.MAX_VALUE).names());
        repairMissing(schedule.all(Kind.VALUES), existing);
        if (log.oldest() != null) {
            auditChanges(checkpoint, checked);
        }
    }

    private void auditChanges(ObjectName checkpoint, long checked) throws IOException {
        var latest = log.latest();
        var names = timeline.list(Kind.CHANGES, checkpoint.number(), latest.number()).names();
        var known = schedule.all(Kind.CHANGES);
        ForkException.check(names, known.stream().map(Item::name).toList());
        var existing = keys(names);
        if (known.isEmpty() && !changes.isSending() && !existing.contains(latest.key())) {
            // The previous leader has recorded it, and then failed to upload it.
            if (!changes.replace(latest.predecessor(), latest, this::onUploaded)) {
                log.update(BackupState.Builder::clearOldest);
            }
        }
        repairMissing(known, existing);
        var all = new ArrayList<>(names);
        schedule.all(Kind.CHANGES).forEach(each -> all.add(each.name()));
        if (changes.isSending()) {
            all.add(latest);
        }
        all.sort(Comparator.comparingLong(ObjectName::number));
        if (log.oldest() != null && fillHoles(checkpoint, all, latest, this::onUploaded)) {
            var items =
                    new HashSet<>(
                            keys(schedule.all(Kind.CHANGES).stream().map(Item::name).toList()));
            names.stream()
                    .filter(name -> items.add(name.key()))
                    .forEach(name -> schedule.add(Item.of(Kind.CHANGES, name), checked));
        }
    }

    private static Set<String> keys(List<ObjectName> names) {
        return names.stream().map(ObjectName::key).collect(toSet());
    }

    private void repairMissing(List<Item> items, Set<String> existing) throws IOException {
        var missing = items.stream().filter(item -> !existing.contains(item.name().key())).toList();
        if (!missing.isEmpty()) {
            var first = timeline.path(missing.getFirst().kind(), missing.getFirst().name());
            repair(missing, "%,d objects are missing, such as %s".formatted(missing.size(), first));
        }
    }

    /// Replaces the change objects that `names` lacks between two others. Returns false after a
    /// gap.
    private boolean fillHoles(
            ObjectName from,
            List<ObjectName> names,
            ObjectName to,
            ChangeUploader.Listener listener)
            throws IOException {
        var previous = from;
        for (var i = 0; i <= names.size(); i++) {
            var end = i < names.size() ? names.get(i).predecessor() : to;
            if (end.number() > previous.number()) {
                onDamage(
                        "the changes after revision %d are missing".formatted(previous.revision()));
                if (!changes.replace(previous, end, listener)) {
                    giveUp();
                    return false;
                }
            }
            previous =
                    i < names.size() && names.get(i).number() > from.number()
                            ? names.get(i)
                            : previous;
        }
        return true;
    }

    /// Reads the objects that are due. It needs a pin.
    ///
    /// @param upload runs after each object, and may catch up
    void step(long periodMillis, Runnable upload) throws IOException {
        var budget = (long) backup.objectBytes;
        for (var item = schedule.due(backup.millis(), periodMillis);
                item != null && budget > 0;
                item = schedule.due(backup.millis(), periodMillis)) {
            var millis = backup.millis();
            var bytes = 0L;
            try {
                bytes = timeline.open(item.kind(), item.name()).envelope().getSerializedSize();
            } catch (DamagedObjectException damage) {
                repair(List.of(item), damage.getMessage());
            }
            schedule.onChecked(item, millis);
            budget -= Math.max(bytes, Math.ceilDiv(backup.objectBytes, STEP_OBJECTS_MAX));
            upload.run();
        }
    }

    /// Goes on to the next earlier checkpoint, if that before has been read. It needs a pin.
    ///
    /// @param all the checkpoints, in order
    void chooseOlder(List<ObjectName> all) throws IOException {
        var oldest = log.oldest();
        var latest = log.checkpoint();
        if (oldest == null
                || latest == null
                || (schedule.hasOlder() && olderNumber >= oldest.number())) {
            return;
        }
        schedule.clearOlder();
        var span = new TreeMap<Long, ObjectName>();
        all.forEach(each -> span.put(each.number(), each));
        span.put(oldest.number(), oldest);
        span.put(latest.number(), latest);
        var earlier = span.subMap(oldest.number(), true, latest.number(), false);
        if (earlier.isEmpty()) {
            return;
        }
        var from =
                requireNonNullElse(earlier.lowerEntry(olderNumber), earlier.lastEntry()).getValue();
        var to = requireNonNull(span.higherEntry(from.number())).getValue();
        var names = timeline.list(Kind.CHANGES, from.number() + 1, to.number()).names();
        ForkException.check(names, List.of());
        if (fillHoles(from, names, to, (_, _) -> {})) {
            names.forEach(name -> schedule.addOlder(Item.of(Kind.CHANGES, name)));
            try {
                timeline.open(Kind.CHECKPOINTS, from)
                        .values()
                        .forEach(each -> schedule.addOlder(Item.of(each)));
            } catch (DamagedObjectException damage) {
                repair(List.of(Item.of(Kind.CHECKPOINTS, from)), damage.getMessage());
            }
        }
        olderNumber = from.number();
    }

    /// @param items of one kind
    private void repair(List<Item> items, @Nullable String problem) throws IOException {
        onDamage(problem);
        var gapsBefore = gaps;
        switch (items.getFirst().kind()) {
            case CHANGES -> replaceChanges(items);
            case CHECKPOINTS -> doWithout(items.getFirst().name());
            case VALUES -> replaceValues(items);
        }
        if (gaps == gapsBefore && items.getFirst().kind() != Kind.CHECKPOINTS) {
            LOG.info("repaired the backup");
        }
    }

    private void replaceChanges(List<Item> items) throws IOException {
        for (var item : items) {
            if (!changes.replace(item.name().predecessor(), item.name(), (_, _) -> {})) {
                giveUp();
                return;
            }
        }
    }

    private void replaceValues(List<Item> items) throws IOException {
        checkpoints.replace(
                items.stream().map(each -> requireNonNull(each.values())).toList(),
                log.read(),
                new PacedScan("the backup", backup.runtime, () -> !log.isLeading()),
                () -> {
                    if (log.checkpoint() != null) {
                        giveUp();
                    }
                });
    }

    /// The leases and users of a checkpoint are gone, but an earlier one and the changes replace
    /// it.
    private void doWithout(ObjectName checkpoint) throws IOException {
        var oldest = log.oldest();
        if (oldest != null && oldest.number() == checkpoint.number()) {
            giveUp();
        } else if (checkpoint.equals(log.checkpoint())) {
            startOver();
        }
    }

    private void onDamage(@Nullable String problem) {
        log.confirmLeadership(); // A successor's expiry is no damage.
        LOG.warn("in the backup, {}", problem);
        isDamaged = true;
        needsAudit = true;
    }

    private void giveUp() throws IOException {
        var notice = new Notice(backup.millis(), 0, Notice.Event.GAP, "" + log.latest().revision());
        timeline.put(notice);
        LOG.warn("the backup has a gap, and continues with a full checkpoint");
        log.update(BackupState.Builder::clearOldest);
        startOver();
    }

    private void startOver() {
        gaps++;
        schedule.retain(_ -> false);
        schedule.clearOlder();
        checkpoints.reuse(List.of());
        changes.recordAll();
        log.update(BackupState.Builder::clearCheckpoint);
    }

    /// The timeline has an object that this cluster has not recorded, unless leadership was lost.
    static final class ForkException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private ForkException() {
            super("another writer uses the timeline");
        }

        /// @param listed change objects, in order
        /// @param own some of this cluster's, which must fit among them
        static void check(List<ObjectName> listed, List<ObjectName> own) {
            var all = new ArrayList<>(listed);
            all.addAll(own);
            all.sort(Comparator.comparingLong(ObjectName::number));
            if (Branch.forkOf(all) != Branch.NO_FORK) {
                throw new ForkException();
            }
        }

        /// @param listed change objects, in order
        static void checkEnd(List<ObjectName> listed, ObjectName latest) {
            if (!listed.isEmpty() && listed.getLast().number() > latest.number()) {
                throw new ForkException();
            }
        }
    }

    /// Which objects to read back, and since when all that the latest state needs has been. Not
    /// thread-safe.
    static final class CheckSchedule {
        /// What the latest state needs, with the Unix time before its last check; the longest ago
        /// comes first.
        private final SequencedMap<Item, Long> needed = new LinkedHashMap<>();

        /// Of one earlier checkpoint, and the changes up to the next.
        private final Deque<Item> older = new ArrayDeque<>();

        /// An object.
        ///
        /// @param values null unless it is a value object
        record Item(Kind kind, ObjectName name, @Nullable ValueObject values) {
            static Item of(Kind kind, ObjectName name) {
                return new Item(kind, name, null);
            }

            static Item of(ValueObject values) {
                return new Item(Kind.VALUES, values.name(), values.whole());
            }
        }

        /// Adds an object that was intact at this time, unless it is known.
        void add(Item item, long millis) {
            if (!needed.containsKey(item)) {
                var isOldest = needed.isEmpty() || millis < needed.firstEntry().getValue();
                var _ = isOldest ? needed.putFirst(item, millis) : needed.putLast(item, millis);
            }
        }

        void addOlder(Item item) {
            if (!needed.containsKey(item)) {
                older.add(item);
            }
        }

        boolean hasOlder() {
            return !older.isEmpty();
        }

        void clearOlder() {
            older.clear();
        }

        /// The needed objects of a kind.
        List<Item> all(Kind kind) {
            return needed.keySet().stream().filter(item -> item.kind == kind).toList();
        }

        void retain(Predicate<Item> isNeeded) {
            needed.keySet().removeIf(isNeeded.negate());
        }

        /// The next object; null if none is due.
        @Nullable Item due(long nowMillis, long periodMillis) {
            var first = needed.firstEntry();
            return first != null && Math.abs(nowMillis - first.getValue()) >= periodMillis
                    ? first.getKey()
                    : older.peekFirst();
        }

        void onChecked(Item item, long millis) {
            older.remove(item);
            if (needed.containsKey(item)) {
                needed.putLast(item, millis);
            }
        }

        /// All that is needed was intact at this Unix time or later; 0 if nothing is.
        long checkedMillis() {
            return needed.values().stream().mapToLong(Long::longValue).min().orElse(0);
        }
    }
}
