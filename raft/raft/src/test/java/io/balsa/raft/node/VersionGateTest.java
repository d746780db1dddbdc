package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.raft.Snapshotting;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateView;
import io.balsa.raft.core.Charter;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.segment.SegmentedLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SplittableRandom;

/// Identities and upgrades, in virtual time.
class VersionGateTest {
    private static final Timing TIMING = new Timing(100_000_000, 1_000_000_000, 2_000_000_000);

    private final ManualRuntime runtime = new ManualRuntime();
    private final SplittableRandom random = new SplittableRandom(1);
    private final InProcessTransport network = new InProcessTransport();

    @Test
    void aNewGroupHasItsCharterInItsFirstTerm() throws IOException {
        var group = found(network, false);

        assertThat(leader(group).node.state().lastEntry()).isEqualTo(new EntryId(2, 2));
        assertHaveOneCharter(group);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberAtTheAddressOfAnotherGroupsMemberStaysInItsOwn(boolean hasSnapshot)
            throws IOException {
        var own = found(network, false);
        var otherNetwork = new InProcessTransport();
        var other = found(otherNetwork, false);
        for (var term = 0; term < 3; term++) {
            var _ = leader(other).node.membership().transferLeadership();
            pass();
            write(other, "foreign");
        }
        write(own, "own");
        var stray =
                own.stream().filter(each -> !each.node.state().isLeader()).findAny().orElseThrow();
        if (hasSnapshot) {
            stray.storedCharter();
        }
        var before = stray.node.state();

        stray.stop();
        other.get((int) stray.id.value() - 1).stop();
        stray.start(otherNetwork);
        pass();

        assertThat(stray.node.state().leader()).isNull();
        assertThat(stray.node.state().lastEntry()).isEqualTo(before.lastEntry());

        stray.stop();
        stray.start(network);
        pass();

        assertThat(own).allMatch(each -> each.node.state().term() == before.term());
        assertThat(stray.text).isEqualTo("own");
    }

    @Test
    void anExistingGroupGetsItsCharterOnceAllMembersAreUpgraded() throws IOException {
        var group = found(network, true);
        write(group, "old");

        for (var member : group) {
            assertThat(group).noneMatch(each -> each.isLockedForOldBuilds);
            assertThat(leader(group).storedCharter()).isEqualTo(Charter.NONE);
            member.restart(false);
        }

        assertHaveOneCharter(group);
        var term = leader(group).node.state().term();
        pass();
        assertThat(group)
                .allMatch(each -> each.node.state().term() == term && each.text.equals("old"));
    }

    @Test
    void aMemberThatIsDownMayBeGoingBack() throws IOException {
        var group = found(network, true);
        group.get(0).restart(false);
        group.get(1).restart(false);
        group.get(0).stop();
        pass();

        group.get(2).restart(false);
        group.get(0).isOld = true;
        group.get(0).start(network);
        pass();
        write(group, "written");

        assertThat(group)
                .allMatch(each -> !each.isLockedForOldBuilds && each.text.equals("written"));
    }

    @Test
    void aNewMemberGetsTheCharterWithASnapshotAndAnOldOneGetsNothing() throws IOException {
        var group = found(network, false);
        write(group, "purged");
        var leader = leader(group);
        var charter = leader.storedCharter();
        leader.node.trigger().purge(leader.node.state().appliedIndex());
        var learner = new Member(4, true);
        learner.start(network);

        var _ = leader.node.membership().addLearner(learner.id, "in process", false);
        pass();

        assertThat(learner.text).isEmpty();

        learner.restart(false);

        assertThat(learner.text).isEqualTo("purged");
        assertThat(learner.isLockedForOldBuilds).isTrue();
        assertThat(learner.storedCharter()).isEqualTo(charter);
    }

    @Test
    void anyMemberTellsWhoLacksAVersionOfTheApplication() throws IOException {
        var group = found(network, false);
        for (var member : group.subList(0, 2)) {
            member.version = 1;
            member.restart(false);
        }

        for (var member : group) {
            assertThat(below(member, 1)).containsExactly(3L);
            assertThat(below(member, 0)).isEmpty();
        }

        group.get(0).stop();
        pass();

        assertThat(below(group.get(1), 1)).containsExactly(1L, 3L);
    }

    private List<Long> below(Member member, int version) {
        var below = member.node.membership().membersBelow(version);
        pass();
        return below.resultNow().stream().map(MemberId::value).toList();
    }

    private void assertHaveOneCharter(List<Member> group) {
        var charter = leader(group).storedCharter();
        assertThat(charter.version()).isEqualTo(Charter.VERSION);
        assertThat(charter.identity()).isNotEqualTo(Charter.NO_IDENTITY);
        assertThat(group)
                .allMatch(
                        each -> each.isLockedForOldBuilds && each.storedCharter().equals(charter));
    }

    private List<Member> found(InProcessTransport on, boolean isOld) throws IOException {
        var group = List.of(new Member(1, isOld), new Member(2, isOld), new Member(3, isOld));
        for (var member : group) {
            member.start(on);
        }
        var _ = group.getFirst().node.membership().bootstrap(LocalGroup.voters(3));
        pass();
        return group;
    }

    private static Member leader(List<Member> group) {
        return group.stream().filter(each -> each.node.state().isLeader()).findAny().orElseThrow();
    }

    private void write(List<Member> group, String text) {
        var applied = leader(group).node.propose(UTF_8.encode(text));
        pass();
        assertThat(applied).isCompleted();
    }

    private void pass() {
        runtime.pass(SECONDS.toNanos(10));
    }

    /// Its state is its last command.
    private final class Member implements StateMachine<String>, Snapshotting {
        private final MemberId id;
        private final MemoryDisk log = new MemoryDisk();
        private final MemoryDisk snapshotFiles = new MemoryDisk();
        private boolean isOld;
        private int version;
        private boolean isLockedForOldBuilds;
        private String text = "";
        private DiskSnapshots snapshots;
        private Node<String> node;

        Member(long id, boolean isOld) {
            this.id = MemberId.of(id);
            this.isOld = isOld;
        }

        void start(InProcessTransport on) throws IOException {
            text = "";
            snapshots = DiskSnapshots.open(snapshotFiles);
            var environment =
                    new RaftSetup.Environment(
                            runtime,
                            SegmentedLog.open(log, 64 << 10),
                            snapshots,
                            isOld ? new WithoutLabels(on.of(id)) : on.of(id),
                            random.split(),
                            Observer.NONE);
            var versions = new Versions(version, () -> isLockedForOldBuilds = true);
            node =
                    Node.start(
                            RaftSetup.of(id, TIMING, null, environment, this)
                                    .withVersions(versions));
        }

        void stop() {
            node.close();
        }

        void restart(boolean asOld) throws IOException {
            stop();
            isOld = asOld;
            start(network);
            pass();
        }

        /// Takes a snapshot, and returns the charter in it.
        Charter storedCharter() {
            var taken = node.trigger().snapshot();
            runtime.run();
            assertThat(taken).isCompleted();
            return snapshots.latest().charter();
        }

        @Override
        public String apply(EntryId entry, ByteBuffer command) {
            text = UTF_8.decode(command).toString();
            return text;
        }

        @Override
        public StateView view() {
            var frozen = text;
            return out -> out.write(frozen.getBytes(UTF_8));
        }

        @Override
        public void restore(InputStream in) throws IOException {
            text = new String(in.readAllBytes(), UTF_8);
        }
    }

    /// Like Balsa 0.1.0, it neither sends nor reads labels.
    private record WithoutLabels(PeerTransport transport) implements PeerTransport {
        @Override
        public Link join(GroupId group, Receiver member) {
            var link =
                    transport.join(
                            group,
                            new Receiver() {
                                @Override
                                public void onMessage(MemberId from, PeerMessage message) {
                                    member.onMessage(from, message.body());
                                }

                                @Override
                                public void onUnreachable(MemberId peer) {
                                    member.onUnreachable(peer);
                                }
                            });
            return new Link() {
                @Override
                public void send(MemberId to, PeerMessage message) {
                    link.send(to, message.body());
                }

                @Override
                public void close() {
                    link.close();
                }
            };
        }

        @Override
        public void close() {
            transport.close();
        }
    }
}
