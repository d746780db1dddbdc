package io.balsa.server.kernel.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import io.balsa.base.disk.Disk;
import io.balsa.base.disk.GrowingFile;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.net.Identity;
import io.balsa.raft.spi.LogStore;
import io.balsa.wire.v1.JoinResponse;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// What a member remembers outside its log, so that it can tell when the log is not what it was.
///
///     committed        the latest entry that it had stored and knew to be committed
///     milestones       committed entries at which recent terms began and ended
///     predecessor-ID   its cluster was forced or restored from the one with this id
///     restored-DIGEST  it was restored from data with this digest, and has not started since
///     origin-DIGEST    the same, once it has started
///     peer-urls        a line for each other member: a checksum, its address and its URLs
///     generations      lines of a checksum, a member id and its [Generations]; 0 stands for itself
///     FORCED           its last start had `cluster.force_new`
///     superseded.txt   why it must not serve again
///     dropped-N.txt    committed entries from N on, which a leader has overwritten
///     dropped-by-M.txt member M has committed other entries than this one
///
/// `committed` is a series of checksummed records, of which the last intact one counts. It is only
/// evidence: a record that is lost makes it older, never wrong. Thread-safe.
public final class RecoveryFiles {
    static final int MILESTONES_MAX = 200;

    private static final String MILESTONES = "milestones";
    private static final String COMMITTED = "committed";
    private static final String PREDECESSOR = "predecessor-";
    private static final String RESTORED = "restored-";
    private static final String ORIGIN = "origin-";
    private static final String PEER_URLS = "peer-urls";
    private static final String GENERATIONS = "generations";
    private static final String FORCED = "FORCED";
    private static final String SUPERSEDED = "superseded.txt";
    private static final String DROPPED = "dropped-";
    private static final String UNFINISHED = "unfinished";

    private static final int RECORD_BYTES = 3 * Long.BYTES + Integer.BYTES;
    private static final int FILE_BYTES_MAX = 4_096;
    private static final int BATCH_BYTES = 1 << 20;

    private final Disk disk;
    private volatile EntryId committed = EntryId.NONE;
    private volatile List<JoinResponse.Entry> milestones;
    private volatile Map<String, List<String>> peerUrls;
    private boolean hasUnwrittenUrls;
    private volatile Generations generations;
    private Generations storedGenerations;

    /// Reads the files. Changes nothing.
    public RecoveryFiles(Disk disk) throws IOException {
        this.disk = disk;
        entries(COMMITTED).forEach(entry -> committed = Survey.id(entry));
        milestones = entries(MILESTONES);
        // A damaged line is written again once the member has applied its log.
        peerUrls =
                intactLines(PEER_URLS).stream()
                        .collect(toMap(List::getFirst, words -> words.subList(1, words.size())));
        generations = Generations.parse(intactLines(GENERATIONS));
        storedGenerations = generations;
    }

    /// The words of each line that has its checksum.
    private List<List<String>> intactLines(String name) throws IOException {
        return UTF_8.decode(read(name))
                .toString()
                .lines()
                .filter(line -> line.equals(withChecksum(line.substring(line.indexOf(' ') + 1))))
                .map(line -> Stream.of(line.split(" ", -1)).skip(1).toList())
                .toList();
    }

    private void writeLines(String name, List<String> lines) throws IOException {
        write(
                name,
                UTF_8.encode(
                        lines.stream().map(line -> withChecksum(line) + "\n").collect(joining())));
    }

    private static String withChecksum(String line) {
        var checksum = new CRC32C();
        checksum.update(line.getBytes(UTF_8));
        return "%08x %s".formatted(checksum.getValue(), line);
    }

    /// The peer URLs of the other members, by their addresses.
    Map<String, List<String>> peerUrls() {
        return peerUrls;
    }

    synchronized void setPeerUrls(SortedMap<String, List<String>> all) throws IOException {
        hasUnwrittenUrls |= !all.equals(peerUrls);
        peerUrls = all;
        if (hasUnwrittenUrls) {
            writeLines(
                    PEER_URLS,
                    all.entrySet().stream()
                            .map(each -> each.getKey() + " " + String.join(" ", each.getValue()))
                            .toList());
            hasUnwrittenUrls = false;
        }
    }

    Generations generations() {
        return generations;
    }

    /// Takes note of what peers have said, without writing anything.
    void noteGenerations(Generations heard) {
        generations = heard;
    }

    /// Shows them only once they are durable. Writes nothing if they are that already.
    synchronized void storeGenerations(Generations next) throws IOException {
        if (!next.equals(storedGenerations)) {
            writeLines(GENERATIONS, next.lines());
            storedGenerations = next;
        }
        generations = next;
    }

    private List<JoinResponse.Entry> entries(String name) throws IOException {
        var entries = new ArrayList<JoinResponse.Entry>();
        for (var bytes = read(name); bytes.remaining() >= RECORD_BYTES; ) {
            var record = bytes.slice(bytes.position(), RECORD_BYTES);
            bytes.position(bytes.position() + RECORD_BYTES);
            if (record.getInt(3 * Long.BYTES) == checksum(record)) {
                entries.add(
                        JoinResponse.Entry.newBuilder()
                                .setTerm(record.getLong(0))
                                .setIndex(record.getLong(Long.BYTES))
                                .setLeadership(record.getLong(2 * Long.BYTES))
                                .build());
            }
        }
        return List.copyOf(entries);
    }

    private ByteBuffer read(String name) throws IOException {
        if (!disk.exists(name)) {
            return ByteBuffer.allocate(0);
        }
        try (var file = disk.open(name)) {
            var bytes = ByteBuffer.allocate((int) Math.min(file.size(), BATCH_BYTES));
            file.read(0, bytes);
            return bytes.flip();
        }
    }

    private void write(String name, ByteBuffer content) throws IOException {
        try (var file = begin()) {
            file.append(content);
            file.sync();
        }
        disk.rename(UNFINISHED, name);
    }

    private GrowingFile begin() throws IOException {
        disk.delete(UNFINISHED);
        return disk.grow(UNFINISHED);
    }

    private static int checksum(ByteBuffer record) {
        var checksum = new CRC32C();
        checksum.update(record.slice(0, 3 * Long.BYTES));
        return (int) checksum.getValue();
    }

    private static ByteBuffer record(JoinResponse.Entry entry) {
        var record =
                ByteBuffer.allocate(RECORD_BYTES)
                        .putLong(entry.getTerm())
                        .putLong(entry.getIndex())
                        .putLong(entry.getLeadership());
        return record.putInt(checksum(record)).flip();
    }

    /// Whether the two members of a cluster have committed different entries.
    public boolean conflictsWith(RecoveryFiles other) {
        return Survey.conflict(
                history(Identity.NONE).build(), other.history(Identity.NONE).build());
    }

    /// Whether it has a milestone of this term or a later one.
    boolean hasMilestone(long term) {
        return !milestones.isEmpty() && milestones.getLast().getTerm() >= term;
    }

    /// What shows other members which history this one has.
    JoinResponse.Builder history(Identity self) {
        var ages = generations;
        return JoinResponse.newBuilder()
                .setGeneration(ages.own())
                .putAllKnownGenerations(ages.known())
                .setCluster(self.cluster())
                .setMemberId(self.member().value())
                .setCommitted(Survey.entry(committed))
                .addAllMilestones(milestones);
    }

    /// Keeps the committed entry before a later term replaces it.
    ///
    /// @param next the first known entries of that term
    synchronized void addMilestones(List<JoinResponse.Entry> next) throws IOException {
        setMilestones(milestonesWith(next));
    }

    /// What [#addMilestones] would store. Never blocks.
    List<JoinResponse.Entry> milestonesWith(List<JoinResponse.Entry> next) {
        var all = new ArrayList<>(milestones);
        if (next.isEmpty() || next.getFirst().getTerm() != committed.term()) {
            all.add(Survey.entry(committed));
        }
        all.addAll(next);
        all.removeIf(entry -> entry.getIndex() == 0);
        return all.subList(Math.max(0, all.size() - MILESTONES_MAX), all.size());
    }

    synchronized void setMilestones(List<JoinResponse.Entry> all) throws IOException {
        var content = ByteBuffer.allocate(all.size() * RECORD_BYTES);
        all.forEach(entry -> content.put(record(entry)));
        write(MILESTONES, content.flip());
        milestones = List.copyOf(all);
    }

    synchronized void reportLoss(long member, String text) throws IOException {
        write("%sby-%d.txt".formatted(DROPPED, member), UTF_8.encode(text + "\n"));
    }

    /// The latest entry that the member had stored and knew to be committed.
    public EntryId committed() {
        return committed;
    }

    /// Takes note of a later entry that another file has, without writing anything.
    void raiseCommitted(EntryId entry) {
        committed = entry;
    }

    /// Records a later entry. That survives the end of the process, and with `syncs` a power cut.
    synchronized void setCommitted(EntryId entry, boolean syncs) throws IOException {
        committed = entry;
        try (var file = disk.grow(COMMITTED)) {
            if (file.size() + RECORD_BYTES <= FILE_BYTES_MAX && file.size() % RECORD_BYTES == 0) {
                file.append(record(Survey.entry(entry)));
                if (syncs) {
                    file.sync();
                }
                return;
            }
        }
        write(COMMITTED, record(Survey.entry(entry)));
    }

    /// Durably forgets the committed entry, whose loss has been recorded in another way. It remains
    /// a milestone.
    synchronized void forgetCommitted() throws IOException {
        if (committed.index() > 0) {
            addMilestones(List.of());
        }
        disk.delete(COMMITTED);
        committed = EntryId.NONE;
    }

    /// Keeps the entries from `first` up to the committed one in a file, as lines of index, term,
    /// kind and the payload in Base64. Returns its name.
    synchronized String keep(LogStore log, long first) throws IOException {
        try (var file = begin()) {
            var entries = log.read(first, committed.index(), BATCH_BYTES);
            while (!entries.isEmpty()) {
                for (var entry : entries) {
                    var id = entry.id();
                    file.append(
                            UTF_8.encode(
                                    "%d %d %s ".formatted(id.index(), id.term(), entry.kind())));
                    file.append(Base64.getEncoder().encode(entry.payload()));
                    file.append(UTF_8.encode("\n"));
                }
                var next = entries.getLast().id().index() + 1;
                entries =
                        next > committed.index()
                                ? List.of()
                                : log.read(next, committed.index(), BATCH_BYTES);
            }
            file.sync();
        }
        var name = "%s%d-%d.txt".formatted(DROPPED, first, committed.term());
        disk.rename(UNFINISHED, name);
        forgetCommitted();
        return name;
    }

    /// The files that [#keep] has written, and the operator has not deleted.
    List<String> dropped() throws IOException {
        return disk.list().stream().filter(name -> name.startsWith(DROPPED)).toList();
    }

    /// Records that the member's cluster takes the place of the one with this id.
    public void addPredecessor(long cluster) throws IOException {
        disk.grow(PREDECESSOR + Long.toHexString(cluster)).close();
    }

    List<Long> predecessors() throws IOException {
        return numbersAfter(PREDECESSOR);
    }

    private List<Long> numbersAfter(String prefix) throws IOException {
        return disk.list().stream()
                .filter(name -> name.matches(prefix + "\\p{XDigit}{1,16}"))
                .map(name -> Long.parseUnsignedLong(name.substring(prefix.length()), 16))
                .toList();
    }

    /// Records that the member was restored, and must ask its peers before it starts.
    ///
    /// @param origin a digest of its data; not 0
    public void setRestored(long origin) throws IOException {
        disk.grow(RESTORED + Long.toHexString(origin)).close();
    }

    boolean isJustRestored() throws IOException {
        return !numbersAfter(RESTORED).isEmpty();
    }

    /// Records that a restored member may start.
    void confirmRestore() throws IOException {
        for (var origin : numbersAfter(RESTORED)) {
            disk.rename(RESTORED + Long.toHexString(origin), ORIGIN + Long.toHexString(origin));
        }
    }

    /// The digest of the data that the member was restored with; 0 if it was not.
    long origin() throws IOException {
        return Stream.concat(numbersAfter(RESTORED).stream(), numbersAfter(ORIGIN).stream())
                .findFirst()
                .orElse(0L);
    }

    boolean wasForced() throws IOException {
        return disk.exists(FORCED);
    }

    void setForced(boolean isForced) throws IOException {
        if (isForced) {
            disk.grow(FORCED).close();
        } else if (wasForced()) {
            disk.delete(FORCED);
        }
    }

    /// Empty if the member may serve.
    String superseded() throws IOException {
        return UTF_8.decode(read(SUPERSEDED)).toString().strip();
    }

    /// @param reason empty if the member may serve again
    synchronized void setSuperseded(String reason) throws IOException {
        if (reason.isEmpty()) {
            disk.delete(SUPERSEDED);
        } else {
            write(SUPERSEDED, UTF_8.encode(reason + "\n"));
        }
    }
}
