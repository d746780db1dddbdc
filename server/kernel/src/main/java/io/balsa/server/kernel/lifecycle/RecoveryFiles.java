package io.balsa.server.kernel.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import io.balsa.base.Disk;
import io.balsa.base.disk.SmallFiles;
import io.balsa.raft.data.Milestone;
import io.balsa.raft.managed.CommitHistory;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.peer.Identity;
import io.balsa.wire.v1.JoinResponse;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// What a member remembers outside its log, so that it can tell when its data is not what it was.
///
///     predecessor-ID   its cluster was forced or restored from the one with this id
///     restored-DIGEST  it was restored from data with this digest, and has not started since
///     origin-DIGEST    the same, once it has started
///     peer-urls        a line for each other member: a checksum, its address and its URLs
///     generations      lines of a checksum, a member id and its [Generations]; 0 stands for itself
///     FORCED           its last start had `cluster.force_new`
///     superseded.txt   why it must not serve again
///
/// The same directory has the files of its [CommitHistory]. Thread-safe.
public final class RecoveryFiles {

    private static final String PREDECESSOR = "predecessor-";
    private static final String RESTORED = "restored-";
    private static final String ORIGIN = "origin-";
    private static final String PEER_URLS = "peer-urls";
    private static final String GENERATIONS = "generations";
    private static final String FORCED = "FORCED";
    private static final String SUPERSEDED = "superseded.txt";

    private final Disk disk;
    private final SmallFiles files;
    private final CommitHistory record;
    private volatile Map<String, List<String>> peerUrls;
    private boolean hasUnwrittenUrls;
    private volatile Generations generations;
    private Generations storedGenerations;

    /// Reads the files. Changes nothing.
    public RecoveryFiles(Disk disk) throws IOException {
        this.disk = disk;
        files = new SmallFiles(disk, "unfinished-note");
        record = new CommitHistory(disk);
        // A damaged line is written again once the member has applied its log.
        peerUrls =
                intactLines(PEER_URLS).stream()
                        .collect(toMap(List::getFirst, words -> words.subList(1, words.size())));
        generations = Generations.parse(intactLines(GENERATIONS));
        storedGenerations = generations;
    }

    /// The words of each line that has its checksum.
    private List<List<String>> intactLines(String name) throws IOException {
        return UTF_8.decode(files.read(name))
                .toString()
                .lines()
                .filter(line -> line.equals(withChecksum(line.substring(line.indexOf(' ') + 1))))
                .map(line -> Stream.of(line.split(" ", -1)).skip(1).toList())
                .toList();
    }

    private void writeLines(String name, List<String> lines) throws IOException {
        files.write(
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

    /// How far the log was committed.
    public CommitHistory record() {
        return record;
    }

    /// Whether the two members of a cluster have committed different entries.
    public boolean conflictsWith(RecoveryFiles other) {
        return Survey.conflict(
                history(Identity.NONE).build(), other.history(Identity.NONE).build());
    }

    /// What shows other members which history this one has.
    JoinResponse.Builder history(Identity self) {
        return history(self, record.committed(), record.milestones());
    }

    /// The same for a running member, with what is not recorded yet.
    JoinResponse.Builder history(Identity self, EntryId committed, List<Milestone> milestones) {
        var ages = generations;
        return JoinResponse.newBuilder()
                .setGeneration(ages.own())
                .putAllKnownGenerations(ages.known())
                .setCluster(self.cluster())
                .setMemberId(self.member().value())
                .setCommitted(Survey.entry(committed))
                .addAllMilestones(RepairMessages.encode(milestones));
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
        return UTF_8.decode(files.read(SUPERSEDED)).toString().strip();
    }

    /// @param reason empty if the member may serve again
    synchronized void setSuperseded(String reason) throws IOException {
        if (reason.isEmpty()) {
            disk.delete(SUPERSEDED);
        } else {
            files.write(SUPERSEDED, UTF_8.encode(reason + "\n"));
        }
    }
}
