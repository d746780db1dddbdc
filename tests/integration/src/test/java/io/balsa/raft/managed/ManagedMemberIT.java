package io.balsa.raft.managed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MINUTES;

import io.balsa.base.thread.OpenResources;
import io.balsa.raft.data.DataDirectory;
import io.balsa.raft.data.LogRepair;
import io.balsa.raft.data.PeerData;
import io.balsa.raft.data.Remedy;
import io.balsa.raft.metrics.MemberObserver;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.peer.Identity;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.peer.PeerListener;
import io.balsa.raft.peer.PeerPort;
import io.balsa.raft.peer.SharedSecret;
import io.balsa.raft.spi.Entry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/// An application that runs its members' lives itself, with nothing but exported packages.
class ManagedMemberIT {
    private static final long CLUSTER = 7;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final PeerListener ANY_PORT =
            new PeerListener(PeerAddress.parse("127.0.0.1:0"), false, false);

    @TempDir private Path root;

    private final OpenResources resources = new OpenResources();
    private final PeerPorts ports =
            resources.add(
                    new PeerPorts(List.of(ANY_PORT)).secret(SharedSecret.of("0123456789abcdef")));

    /// One process: its directory, its data and its port.
    private final class Site implements AutoCloseable {
        final MemberId id;
        final OpenResources parts = new OpenResources();
        final List<String> applied = new CopyOnWriteArrayList<>();
        final DataDirectory directory;
        final CommitHistory history;
        final MemberData data;
        final PeerPort port;

        Site(int number) throws IOException {
            id = MemberId.of(number);
            directory = parts.add(DataDirectory.open(root.resolve("" + number), CLUSTER, id));
            history = new CommitHistory(directory.disk("recovery"));
            var log = DataFiles.segmentedLog(directory.disk("log"), 1 << 20);
            data = parts.add(new MemberData(log, directory.disk("snapshots"), history));
            port = parts.add(ports.open(new Identity(CLUSTER, id), Map.of()));
            resources.add(this);
        }

        ManagedMemberBuilder<Boolean> builder() {
            return ManagedMember.of((_, command) -> applied.add(UTF_8.decode(command).toString()))
                    .id(id.value())
                    .directory(directory);
        }

        ManagedMember<Boolean> start(ManagedMemberBuilder<Boolean> builder) throws IOException {
            assertThat(data.inspect(false).damage()).isNull();
            var member = parts.add(builder.start(data.release(), port));
            data.liveHistory().follow(member);
            return member;
        }

        @Override
        public void close() {
            parts.close();
        }
    }

    @AfterEach
    void close() {
        resources.close();
    }

    private List<ManagedMember<Boolean>> found(List<Site> sites) throws IOException {
        var voters = new TreeMap<MemberId, String>();
        sites.forEach(site -> voters.put(site.id, "127.0.0.1:" + site.port.port()));
        var members = new ArrayList<ManagedMember<Boolean>>();
        for (var site : sites) {
            members.add(
                    site.start(
                            site.builder()
                                    .initialMembers(Membership.ofVoters(voters))
                                    .requestTimeout(TIMEOUT)));
            members.getLast().switches().receive(true);
        }
        return members;
    }

    @Test
    void aProcessServesRequestsBeforeItIsAMember() throws IOException {
        var port = resources.add(ports.open(Identity.NONE, Map.of()));
        port.serve((request, _) -> completedFuture(UTF_8.encode("hello " + UTF_8.decode(request))));

        var calls =
                resources
                        .add(ports.openClient())
                        .callEach(new PeerAddress("127.0.0.1", port.port()), UTF_8.encode("you"));

        assertThat(calls.join().values())
                .map(call -> UTF_8.decode(call.join()).toString())
                .containsExactly("hello you");
    }

    @Test
    void membersReplicateAndExchangeMessagesOfTheirOwn() throws Exception {
        var members = found(List.of(new Site(1), new Site(2)));
        var observed = new CompletableFuture<EntryId>();
        var heard = new CompletableFuture<String>();
        members.getLast()
                .observe(
                        new MemberObserver() {
                            @Override
                            public void onApplied(Entry command) {
                                observed.complete(command.id());
                            }
                        });
        members.getLast()
                .messages()
                .listen((from, message) -> heard.complete(from + ": " + UTF_8.decode(message)));

        var applied = members.getFirst().propose(UTF_8.encode("a")).join();
        members.getFirst().messages().send(MemberId.of(2), UTF_8.encode("healthy"));

        assertThat(observed.get(1, MINUTES)).isEqualTo(applied.id());
        assertThat(heard.get(1, MINUTES)).isEqualTo("1: healthy");
    }

    @Test
    void aDamagedLogIsRestoredThroughTheChannelOfTheApplication() throws Exception {
        try (var one = new Site(1);
                var two = new Site(2)) {
            var members = found(List.of(one, two));
            for (var text : List.of("first", "second", "third")) {
                members.getFirst().propose(UTF_8.encode(text)).join();
            }
        }
        corrupt(root.resolve("1/log"), "second");
        var damaged = new Site(1);
        var intact = new Site(2);
        var state = intact.start(intact.builder()).state();
        var content = damaged.data.inspect(false);
        var peer =
                new PeerData(
                        "two",
                        null,
                        state.lastEntry(),
                        state.commitIndex(),
                        intact.data.inventory(state));

        assertThat(
                        MemberData.remedy(
                                damaged.id, content, damaged.history.committed(), true, List.of()))
                .isInstanceOf(Remedy.Wait.class);
        var remedy =
                MemberData.remedy(
                        damaged.id, content, damaged.history.committed(), true, List.of(peer));
        var repair = damaged.data.restore(((Remedy.Restore) remedy).plan());
        while (repair.advance() instanceof LogRepair.ForEntries(_, var first, var lastIndex)) {
            repair.acceptEntries(intact.data.lendEntries(first, lastIndex));
        }

        var member = damaged.start(damaged.builder());
        member.membership().forceRecovery().join();
        member.await().recovered(TIMEOUT).join();
        assertThat(damaged.applied).containsExactly("first", "second", "third");
    }

    private static void corrupt(Path log, String text) throws IOException {
        try (var files = Files.list(log)) {
            for (var file : files.toList()) {
                var content = Files.readString(file, ISO_8859_1);
                Files.writeString(
                        file, content.replace(text, "?".repeat(text.length())), ISO_8859_1);
            }
        }
    }

    @Test
    void rejectsWhatCouldNeverBeSent() throws IOException {
        var site = new Site(1);
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        site.builder().commandBytesMax(32 << 20).start(site.data.open(), site.port))
                .withMessageContaining("at most that of the port, 8388608");

        var messages = found(List.of(site)).getFirst().messages();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> messages.send(MemberId.of(2), ByteBuffer.allocate(1 << 20)))
                .withMessageContaining("at most 262,144 bytes");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> messages.send(site.id, ByteBuffer.allocate(1)))
                .withMessageContaining("to itself");
    }

    @Test
    void neverInitializesDataThatHasEntries() throws IOException {
        var data = new Site(1).data.open();
        var alone = Membership.ofVoters(new TreeMap<>(Map.of(MemberId.of(1), "127.0.0.1:1")));
        data.initialize(alone, out -> out.write(1));

        assertThatIllegalStateException()
                .isThrownBy(() -> data.initialize(alone, out -> out.write(2)));

        try (var snapshot = requireNonNull(data.latestSnapshot())) {
            assertThat(snapshot.stream()).hasBinaryContent(new byte[] {1});
        }
    }
}
