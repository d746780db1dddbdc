package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.raft.log.ContractViolation;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.managed.ManagedMember;
import io.balsa.raft.model.Ballot;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.spi.Entry;
import io.balsa.raft.spi.LogWrite;
import io.balsa.server.main.config.RaftSettings;
import io.balsa.simulator.cluster.SimulatedPeerPort;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// Checks a member whose log returns a different entry than at its start.
class CheckedContractsTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void stopsIfContractChecksAreEnabled() throws IOException {
        var node = startOnALogThatChanges(true);

        members.await(() -> node.termination().isDone());

        assertThatThrownBy(node.termination()::join)
                .hasRootCauseInstanceOf(ContractViolation.class)
                .rootCause()
                .hasMessageContaining("entries read back as they were written");
    }

    @Test
    void keepsRunningIfContractChecksAreDisabled() throws IOException {
        var node = startOnALogThatChanges(false);

        members.await(node.await().recovered(Duration.ofMinutes(1)));

        assertThat(node.termination()).isNotDone();
    }

    private ManagedMember<LazyResult> startOnALogThatChanges(boolean isChecked) throws IOException {
        var checks = Map.of("internal.check_contracts", Boolean.toString(isChecked));
        var member = members.add(VirtualMembers.settings(1, 1, checks));
        var process = member.host().boot().control();
        try (var before = member.openStores()) {
            before.log().write(new LogWrite(new Ballot(1, null), 0, List.of(alone(), blank(1))));
        }
        var stores = member.openStores();
        stores.log().write(new LogWrite(null, 1, List.of(blank(2))));
        var port =
                new SimulatedPeerPort(
                        members.cluster().peers().transport(member.id(), process), GroupId.FIRST);
        return RaftSettings.applied(member.config(), ManagedMember.of(new KvStore()))
                .runtime(process)
                .random(new SplittableRandom(1))
                .start(stores, port);
    }

    /// The member is a single-member cluster.
    private static Entry alone() {
        var voters = Membership.ofVoters(new TreeMap<>(Map.of(MemberId.of(1), "127.0.0.1:1")));
        var payload = MembershipFormat.encode(voters);
        return new Entry(new EntryId(1, 1), Entry.Kind.MEMBERSHIP, payload);
    }

    private static Entry blank(long term) {
        return Entry.blank(new EntryId(term, 2));
    }
}
