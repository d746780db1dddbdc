package io.balsa.raft.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftMemberBuilder;
import io.balsa.raft.RaftNode;
import io.balsa.raft.RaftState;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.StateMachine;
import io.balsa.raft.log.ContractViolation;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.model.LogTrust;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.raft.testkit.network.MemoryNetwork;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

class RaftMemberIT {
    private static final MemberId ONE = MemberId.of(1);

    @TempDir private Path directory;

    private final SortedMap<Integer, RaftMember<Integer>> members = new TreeMap<>();
    private final SortedMap<Integer, CommandSet> machines = new TreeMap<>();

    @AfterEach
    void close() {
        members.values().forEach(RaftMember::close);
    }

    /// The leader would append such a command, and could never send it.
    @Test
    void rejectsALimitForCommandsThatNoMessageCanCarry() {
        assertThatThrownBy(() -> newMember(1).commandBytesMax(32 << 20))
                .hasMessageContaining("at most 8388608");
    }

    @Test
    void replicatesOverSocketsAndRecoversFromDisk() throws Exception {
        var initialMembers = FreePorts.members(3);
        for (var id = 3; id >= 1; id--) { // The first member bootstraps the group.
            start(id, initialMembers);
        }
        write(1, "a");
        write(2, "b");
        awaitAll(member(2).state().appliedIndex());

        stop(2);
        write(3, "c");
        start(2, initialMembers);

        write(2, "d");
        assertThat(words(2)).containsExactly("a", "b", "c", "d");
        assertThat(words(1)).containsExactly("a", "b", "c", "d");
    }

    /// The directory of the reserve does not exist until the log is large.
    @Test
    void measuresTheDiskOfItsDataDirectory() throws Exception {
        start(1, FreePorts.members(1));
        var space = member(1).diskSpace();

        space.measure().join();

        assertThat(space.freeBytes()).isBetween(1L, directory.toFile().getTotalSpace());
    }

    @Test
    void authenticatedMembersRejectOthers() throws Exception {
        var initialMembers = FreePorts.members(3);
        var authority = TestAuthority.named("members");
        var trusted = authority.write(directory.resolve("ca.pem"));
        var own = authority.issue("member").write(directory, "member");
        for (var id = 3; id >= 1; id--) {
            members.put(
                    id,
                    builder(id, initialMembers).tls(own.certificate(), own.key(), trusted).start());
        }
        write(1, "a");
        awaitAll(member(1).state().appliedIndex());

        stop(3);
        start(3, initialMembers);
        write(2, "b");

        var leader = member(3).await().leader(Duration.ofSeconds(3));
        assertThatThrownBy(leader::join).hasCauseInstanceOf(RaftException.class);
        stop(3);
        members.put(
                3, builder(3, initialMembers).tls(own.certificate(), own.key(), trusted).start());
        write(3, "c");
        assertThat(words(3)).containsExactly("a", "b", "c");
        members.values().forEach(RaftMember::close);
    }

    @Test
    void leavesNothingOpenWhenItCannotStart() throws IOException {
        var initialMembers = FreePorts.members(1);
        start(1, initialMembers);

        var sameDirectory = builder(1, initialMembers);
        var samePort = RaftMember.of(new CommandSet()).id(1).initialMembers(initialMembers);

        assertThatThrownBy(sameDirectory::start)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("in use");
        for (var i = 0; i < 2; i++) {
            assertThatThrownBy(samePort.dataDirectory(directory.resolve("other"))::start)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("cannot listen");
        }
    }

    @Test
    void aStartThatFailsClaimsNoDirectory() throws Exception {
        var initialMembers = FreePorts.members(1);
        var outsider = builder(9, initialMembers).dataDirectory(directory.resolve("m1"));

        assertThatThrownBy(outsider::start).hasMessageContaining("an address");
        start(1, initialMembers);
        write(1, "a");
        stop(1);
        assertThatThrownBy(outsider::start).hasMessageContaining("belongs to member 1");

        start(1, initialMembers);
        write(1, "b");
        assertThat(words(1)).containsExactly("a", "b");
    }

    @Test
    void rejectsTheDirectoryOfAnotherCluster() throws IOException {
        var initialMembers = FreePorts.members(1);
        start(1, initialMembers);
        stop(1);

        assertThatThrownBy(builder(1, initialMembers).cluster("another")::start)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("cluster");
    }

    @Test
    void reportsWhatIsMissing() {
        var withoutId = RaftMember.of(new CommandSet());
        var withoutDirectory = RaftMember.of(new CommandSet()).id(1);
        var nowhere = RaftMember.of(new CommandSet()).id(1).inMemory();

        assertThatThrownBy(withoutId::start).hasMessage("the builder needs an id");
        assertThatThrownBy(withoutDirectory::start).hasMessageContaining("a data directory");
        assertThatThrownBy(nowhere::start).hasMessageContaining("an address");
    }

    /// The others learn its address from the log, and it learns theirs.
    @Test
    void addsAMemberWithoutConfiguredAddresses() throws Exception {
        var addresses = MemberAddresses.parse(FreePorts.members(3)).texts();
        var initialMembers =
                "1=%s,2=%s".formatted(addresses.get(ONE), addresses.get(MemberId.of(2)));
        start(1, initialMembers);
        start(2, initialMembers);
        write(1, "a");
        var newcomer = requireNonNull(addresses.get(MemberId.of(3)));
        members.put(3, newMember(3).listen(newcomer).start());

        var leader = leader();
        leader.membership().addLearner(MemberId.of(3), newcomer, true).join();

        var all = new TreeSet<>(addresses.keySet());
        member(3).await().voters(all, Duration.ofSeconds(60)).join();
        write(3, "b");
        assertThat(words(3)).containsExactly("a", "b");
    }

    private RaftNode<Integer> leader() {
        var known = member(1).await().leader(Duration.ofSeconds(60)).join().leader();
        var leader = member((int) requireNonNull(known).value());
        leader.await().recovered(Duration.ofSeconds(60)).join();
        return leader;
    }

    /// A command that changes after it was passed to the member would also change in the log and in
    /// messages.
    @Test
    void stopsWhenACheckedCustomComponentViolatesItsContract() throws Exception {
        var uncopiedBuffer = UTF_8.encode("a");
        StateMachine<Integer> greedy = (_, _) -> uncopiedBuffer.put(0, (byte) '?').remaining();
        try (var member =
                RaftMember.of(greedy)
                        .id(1)
                        .initialMembers(FreePorts.members(1))
                        .dataDirectory(directory.resolve("1"))
                        .checkContracts()
                        .start()) {
            member.await().leader(Duration.ofSeconds(60)).join();
            var uncopied = RequestOptions.DEFAULT.uncopied();

            assertThatThrownBy(() -> member.propose(uncopiedBuffer, uncopied).join())
                    .isInstanceOf(CompletionException.class);
            assertThatThrownBy(() -> member.termination().get(60, TimeUnit.SECONDS))
                    .hasRootCauseInstanceOf(ContractViolation.class)
                    .rootCause()
                    .hasMessageContaining("a command's bytes are not modified");
        }
    }

    @Test
    void runsOnYourOwnLogAndTransport() throws Exception {
        var network = new MemoryNetwork();
        for (var id = 1; id <= 3; id++) {
            members.put(
                    id,
                    builder(id, "1=a:1,2=b:1,3=c:1")
                            .log(new MemoryLog())
                            .transport(network.transport(MemberId.of(id)))
                            .start());
        }

        write(1, "a");
        write(2, "b");

        assertThat(words(3)).containsExactly("a", "b");
    }

    @Test
    void ignoresAnotherClusterOnYourOwnTransport() throws Exception {
        var network = new MemoryNetwork();
        for (var id = 1; id <= 2; id++) {
            members.put(
                    id,
                    builder(id, "1=a:1,2=b:1")
                            .cluster("cluster-" + id)
                            .transport(network.transport(MemberId.of(id)))
                            .start());
        }

        assertThat(member(1).await().leader(Duration.ofSeconds(1)))
                .failsWithin(Duration.ofMinutes(1));
    }

    // ---- Members ----

    @Test
    void healsWithAnotherCorruptEntryOnEachMember() throws Exception {
        var initialMembers = writeAndStop("first word", "second word", "third word", "last word");
        corrupt(1, "first word");
        corrupt(2, "second word");
        corrupt(3, "third word");

        start(1, initialMembers);
        var states = new CopyOnWriteArrayList<RaftState>();
        member(1).listen(states::add);
        var led = member(1).await().leader(Duration.ofSeconds(60));

        assertThat(member(1).state().logTrust()).isEqualTo(LogTrust.REPAIRING);
        assertThatThrownBy(member(1).await().leader(Duration.ofMillis(1))::join)
                .hasRootCauseInstanceOf(RaftException.TimedOut.class);

        start(2, initialMembers);
        start(3, initialMembers);
        led.join();
        write(1, "new word");

        assertThat(words(1)).contains("first word", "second word", "third word", "last word");
        Polling.until("the listener is called", () -> !states.isEmpty());
    }

    @Test
    void aDamagedMemberCanBeClosedAndOverruledWhileItWaits() throws Exception {
        var initialMembers = writeAndStop("first word", "last word");
        corrupt(1, "first word");
        start(1, initialMembers);
        var led = member(1).await().leader(Duration.ofSeconds(60));

        stop(1);

        assertThatThrownBy(led::join).hasRootCauseInstanceOf(RaftException.Stopped.class);
        assertThat(directory.resolve("m1/log/0000000001.log.damaged")).doesNotExist();

        start(1, initialMembers);
        member(1).membership().vouchForThisMember().join();

        assertThat(directory.resolve("m1/log/0000000001.log.damaged")).exists();
    }

    private String writeAndStop(String... words) throws IOException {
        var initialMembers = FreePorts.members(3);
        for (var id = 3; id >= 1; id--) {
            start(id, initialMembers);
        }
        for (var word : words) {
            write(1, word);
            var index = member(1).state().appliedIndex();
            for (var member : members.values()) { // Each entry is a write of its own.
                member.await()
                        .until(
                                "a durable entry",
                                state -> state.log().durableIndex() >= index,
                                Duration.ofSeconds(60))
                        .join();
            }
        }
        awaitAll(member(1).state().appliedIndex());
        List.of(1, 2, 3).forEach(this::stop);
        return initialMembers;
    }

    private void corrupt(int id, String word) throws IOException {
        var segment = directory.resolve("m%d/log/0000000001.log".formatted(id));
        try (var file = new RandomAccessFile(segment.toFile(), "rw")) {
            var start = new byte[64 << 10];
            file.readFully(start);
            var position = new String(start, ISO_8859_1).indexOf(word);
            file.seek(position);
            file.write(start[position] ^ 1);
        }
    }

    private void start(int id, String initialMembers) throws IOException {
        members.put(id, builder(id, initialMembers).start());
    }

    private RaftMemberBuilder<Integer> builder(int id, String initialMembers) {
        return newMember(id).initialMembers(initialMembers);
    }

    private RaftMemberBuilder<Integer> newMember(int id) {
        var machine = new CommandSet();
        machines.put(id, machine);
        return RaftMember.of(machine)
                .id(id)
                .dataDirectory(directory.resolve("m" + id))
                .checkContracts();
    }

    /// A member that knows nothing of the group cannot take part in an election.
    private void awaitAll(long index) {
        for (var member : members.values()) {
            member.await().applied(index, Duration.ofSeconds(60)).join();
        }
        Polling.until(
                "a leader that counts on all",
                () ->
                        members.values().stream()
                                .anyMatch(member -> member.state().allVotersProven()));
    }

    private void stop(int id) {
        member(id).close();
        members.remove(id);
    }

    /// Retries the proposal until it succeeds. A command that is applied twice counts once.
    private void write(int id, String word) {
        Polling.until(
                "a leader that takes " + word,
                () -> {
                    try {
                        var _ = member(id).propose(UTF_8.encode(word)).join();
                        return true;
                    } catch (CompletionException e) {
                        assertThat(e.getCause()).isInstanceOf(RaftException.class);
                        return false;
                    }
                });
    }

    private List<String> words(int id) throws Exception {
        var machine = requireNonNull(machines.get(id));
        return member(id)
                .read(Consistency.LINEARIZABLE, () -> machine.words())
                .get(60, TimeUnit.SECONDS);
    }

    private RaftMember<Integer> member(int id) {
        return requireNonNull(members.get(id));
    }
}
