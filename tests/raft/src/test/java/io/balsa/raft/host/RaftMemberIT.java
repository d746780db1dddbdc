package io.balsa.raft.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.raft.Consistency;
import io.balsa.raft.GroupId;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftMemberBuilder;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.StateMachine;
import io.balsa.raft.log.ContractViolation;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.node.Node;
import io.balsa.raft.node.PeerMessage;
import io.balsa.raft.node.PeerTransport;
import io.balsa.raft.testkit.certificate.TestAuthority;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.raft.transport.PeerAddress;
import io.balsa.raft.transport.TransportOptions;
import io.balsa.tls.Credentials;
import io.balsa.tls.TlsException;
import io.balsa.tls.TlsFiles;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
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

    @Test
    void replicatesOverSocketsAndRecoversFromDisk() throws Exception {
        var initialMembers = FreePorts.members(3);
        for (var id = 3; id >= 1; id--) { // The first member bootstraps the group.
            start(id, initialMembers);
        }
        write(1, "a");
        write(2, "b");
        awaitAll(member(2).node().state().appliedIndex());

        stop(2);
        write(3, "c");
        start(2, initialMembers);

        write(2, "d");
        assertThat(words(2)).containsExactly("a", "b", "c", "d");
        assertThat(words(1)).containsExactly("a", "b", "c", "d");
        assertThat(member(1).address()).isEqualTo(address(initialMembers, 1));
    }

    @Test
    void authenticatedMembersRejectOthers() throws Exception {
        var initialMembers = FreePorts.members(3);
        try (var credentials = credentials()) {
            var proving = TransportOptions.DEFAULT.with(credentials);
            for (var id = 3; id >= 1; id--) {
                members.put(id, builder(id, initialMembers).transportOptions(proving).start());
            }
            write(1, "a");
            awaitAll(member(1).node().state().appliedIndex());

            stop(3);
            start(3, initialMembers);
            write(2, "b");

            var leader = member(3).node().await().leader(Duration.ofSeconds(3));
            assertThatThrownBy(leader::join).hasCauseInstanceOf(RaftException.class);
            stop(3);
            members.put(3, builder(3, initialMembers).transportOptions(proving).start());
            write(3, "c");
            assertThat(words(3)).containsExactly("a", "b", "c");
            members.values().forEach(RaftMember::close);
        }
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
        var nowhere = RaftMember.of(new CommandSet()).id(1).log(new MemoryLog());

        assertThatThrownBy(withoutId::start).hasMessage("a member needs an id");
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
        member(3).node().await().voters(all, Duration.ofSeconds(60)).join();
        write(3, "b");
        assertThat(words(3)).containsExactly("a", "b");
    }

    private Node<Integer> leader() {
        var known = member(1).node().await().leader(Duration.ofSeconds(60)).join().leader();
        var leader = member((int) requireNonNull(known).value()).node();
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
                        .checked()
                        .start()) {
            member.node().await().leader(Duration.ofSeconds(60)).join();
            var uncopied = RequestOptions.DEFAULT.uncopied();

            assertThatThrownBy(() -> member.node().propose(uncopiedBuffer, uncopied).join())
                    .isInstanceOf(CompletionException.class);
            assertThatThrownBy(() -> member.node().termination().get(60, TimeUnit.SECONDS))
                    .hasRootCauseInstanceOf(ContractViolation.class)
                    .rootCause()
                    .hasMessageContaining("a command's bytes are not modified");
        }
    }

    @Test
    void acceptsCustomComponents() throws Exception {
        var transport = new Nowhere();
        var own = builder(1, "1=localhost:1").log(new MemoryLog()).transport(transport).start();
        members.put(1, own);

        write(1, "a");
        assertThat(words(1)).containsExactly("a");
        assertThatThrownBy(own::address).isInstanceOf(IllegalStateException.class);
        stop(1);

        assertThat(transport.isClosed).isFalse();
    }

    // ---- Members ----

    private void start(int id, String initialMembers) throws IOException {
        members.put(id, builder(id, initialMembers).start());
    }

    private RaftMemberBuilder<Integer> builder(int id, String initialMembers) {
        return newMember(id).initialMembers(initialMembers);
    }

    private Credentials credentials() throws IOException, TlsException {
        var authority = TestAuthority.named("members");
        var issued = authority.issue("member").write(directory, "member");
        var own = new TlsFiles.CertificateAndKey(issued.certificate(), issued.key());
        var trusted = authority.write(directory.resolve("authority.pem"));
        return Credentials.open("member", new TlsFiles(own, trusted));
    }

    private RaftMemberBuilder<Integer> newMember(int id) {
        var machine = new CommandSet();
        machines.put(id, machine);
        return RaftMember.of(machine).id(id).dataDirectory(directory.resolve("m" + id)).checked();
    }

    /// A member that knows nothing of the group cannot take part in an election.
    private void awaitAll(long index) {
        for (var member : members.values()) {
            member.node().await().applied(index, Duration.ofSeconds(60)).join();
        }
        Polling.until(
                "a leader that counts on all",
                () ->
                        members.values().stream()
                                .anyMatch(member -> member.node().state().allVotersProven()));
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
                        var _ = member(id).node().propose(UTF_8.encode(word)).join();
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
                .node()
                .read(Consistency.LINEARIZABLE, () -> machine.words())
                .get(60, TimeUnit.SECONDS);
    }

    private RaftMember<Integer> member(int id) {
        return requireNonNull(members.get(id));
    }

    private static PeerAddress address(String members, int id) {
        return requireNonNull(MemberAddresses.parse(members).addresses().get(MemberId.of(id)));
    }

    /// Reaches no other member.
    private static final class Nowhere implements PeerTransport {
        private boolean isClosed;

        @Override
        public Link join(GroupId group, Receiver receiver) {
            return new Link() {
                @Override
                public void send(MemberId to, PeerMessage message) {
                    throw new AssertionError("there is no other member");
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
