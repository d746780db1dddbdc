package io.balsa.examples.counter;

import static io.balsa.examples.counter.Operations.TIMEOUT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.Consistency;
import io.balsa.raft.RaftException;
import io.balsa.raft.RaftHost;
import io.balsa.raft.RaftMember;
import io.balsa.raft.RaftMemberBuilder;
import io.balsa.raft.RaftNode;
import io.balsa.raft.RequestId;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipStatus;
import io.balsa.raft.testkit.contract.Polling;
import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/// Retries and disasters, as docs/embed/guide.md describes them.
class BankIT {
    private static final ByteBuffer PAYMENT = Bank.transfer(0, 1, 60);
    private static final List<Integer> AFTER_PAYMENT = List.of(40, 160, 100, 100);

    private final Map<Integer, RaftMember<Boolean>> members = new HashMap<>();
    private final Map<Integer, Bank> banks = new HashMap<>();
    private String addresses = FreePorts.members(3);

    @TempDir private Path directory;

    private static <R> R proposeOnce(RaftNode<R> node, ByteBuffer command, RequestId id) {
        while (true) {
            try {
                return node.propose(command, RequestOptions.DEFAULT.exactlyOnce(id))
                        .join()
                        .result();
            } catch (CompletionException failure) {
                if (!(failure.getCause() instanceof RaftException.OutcomeUnknown)) {
                    throw failure;
                }
            }
        }
    }

    private RaftMemberBuilder<Boolean> builder(int id, String cluster) {
        banks.put(id, new Bank());
        return RaftMember.of(banks.get(id))
                .id(id)
                .cluster(cluster)
                .initialMembers(addresses)
                .dataDirectory(directory.resolve(cluster + id));
    }

    @BeforeEach
    void startAll() throws IOException {
        for (var id = 1; id <= 3; id++) {
            members.put(id, builder(id, "bank").start());
        }
        for (var id = 1; id <= 3; id++) {
            balances(id);
        }
    }

    @AfterEach
    void stopAll() {
        members.values().forEach(RaftMember::close);
    }

    private RaftMember<Boolean> node(int id) {
        return requireNonNull(members.get(id));
    }

    private List<Integer> balances(int id) {
        return node(id).read(Consistency.LINEARIZABLE, requireNonNull(banks.get(id))::balances)
                .join();
    }

    @Test
    void aRetryGetsTheFirstResultOnAnyMemberAndAfterARestart() throws IOException {
        var id = node(1).newRequestId();
        var brief = RequestOptions.DEFAULT.exactlyOnce(id).withTimeout(Duration.ofNanos(1));
        node(1).propose(PAYMENT, brief).exceptionally(_ -> null).join();

        assertThat(proposeOnce(node(2), PAYMENT, id)).isTrue();
        assertThat(proposeOnce(node(3), PAYMENT, id)).isTrue();
        assertThat(proposeOnce(node(3), PAYMENT, id.next())).isFalse();

        members.values().forEach(member -> member.trigger().snapshot().join());
        stopAll();
        startAll();
        assertThat(proposeOnce(node(1), PAYMENT, id)).isTrue();
        assertThat(balances(1)).isEqualTo(AFTER_PAYMENT);
        assertThat(node(1).readLocal(requireNonNull(banks.get(1))::total).join().result())
                .isEqualTo(400);
    }

    @Test
    void aRetryFailsOnceItsSessionIsForgotten() {
        var id = node(1).newRequestId();
        proposeOnce(node(1), PAYMENT, id);
        for (var round = 0; round < 30; round++) {
            Stream.generate(() -> RequestOptions.DEFAULT.exactlyOnce(node(1).newRequestId()))
                    .limit(100)
                    .map(once -> node(1).propose(Bank.transfer(0, 0, 0), once))
                    .toList()
                    .forEach(CompletableFuture::join);
        }

        assertThatThrownBy(() -> proposeOnce(node(2), PAYMENT, id))
                .hasCauseInstanceOf(RaftException.SessionExpired.class);
        assertThat(balances(2)).isEqualTo(AFTER_PAYMENT);
    }

    @Test
    void anIdFromAGroupThatIsFurtherAheadIsRejected() {
        var foreign = new RequestId(UUID.randomUUID(), 0, 10_000);

        assertThatThrownBy(() -> proposeOnce(node(1), PAYMENT, foreign))
                .hasMessageContaining("another group");
        assertThat(balances(1)).containsOnly(100);
    }

    @Test
    void aSurvivorRecoversFromTheLossOfTheMajority() throws IOException {
        var survivor = node(3);
        survivor.propose(PAYMENT).join();
        assertThat(survivor.membership().forceRecovery()).failsWithin(TIMEOUT);
        node(1).close();
        node(2).close();
        survivor.await().until("no leader", state -> state.leader() == null, TIMEOUT).join();

        survivor.membership().forceRecovery().join();

        assertThat(balances(3)).isEqualTo(AFTER_PAYMENT);
        var address = FreePorts.members(1).replace("1=", "");
        members.put(
                4,
                RaftMember.of(new Bank())
                        .id(4)
                        .cluster("bank")
                        .contacts(addresses)
                        .listen(address)
                        .dataDirectory(directory.resolve("new"))
                        .start());
        Operations.add(survivor, MemberId.of(4), address);
        assertThat(node(4).propose(PAYMENT).join().result()).isFalse();

        members.put(1, builder(1, "bank").start());
        Polling.until(
                "member 1 learns of its removal",
                () -> node(1).state().membershipStatus() == MembershipStatus.REMOVED);
    }

    private Path export() {
        var node = node(2);
        var archive = directory.resolve("bank.zip");
        node(1).propose(PAYMENT).join();
        node.read(Consistency.LINEARIZABLE, () -> true).join();
        node.trigger().exportSnapshot(archive).join();
        stopAll();
        addresses = FreePorts.members(3);
        return archive;
    }

    @Test
    void aNewGroupBeginsWithASnapshot() throws IOException {
        var archive = export();

        for (var start = 0; start < 2; start++) {
            for (var id = 1; id <= 3; id++) {
                var builder = builder(id, "copy");
                builder.initialSnapshot(archive);
                members.put(id, builder.start());
            }
            node(1).propose(Bank.transfer(2, 3, 1)).join();
            assertThat(balances(3)).containsExactly(40, 160, 99 - start, 101 + start);
            stopAll();
        }
    }

    @Test
    void aDamagedArchiveIsRejected() throws IOException {
        var archive = export();
        var bytes = Files.readAllBytes(archive);
        Files.write(archive, Arrays.copyOf(bytes, bytes.length / 2));

        assertThatThrownBy(builder(1, "copy").initialSnapshot(archive)::start)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("bank.zip");
    }

    private RaftHost<Boolean> host(int id) throws IOException {
        return RaftHost.of(_ -> new Bank())
                .id(id)
                .hosts(addresses)
                .dataDirectory(directory.resolve("host" + id))
                .open();
    }

    @Test
    void aHostCreatesAGroupFromASnapshot() throws IOException {
        var archive = export();
        var group = new GroupId(7);

        try (var first = host(1);
                var second = host(2)) {
            first.create(group, Set.of(MemberId.of(1), MemberId.of(2)), archive).join();
            Polling.until("the second host has a replica", () -> second.node(group).isPresent());

            assertThat(second.node(group).orElseThrow().propose(PAYMENT).join().result()).isFalse();
        }
    }
}
