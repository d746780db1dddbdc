package io.balsa.server.main.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.server.main.config.ConfigReader;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.Map;
import java.util.TreeMap;

class PeerListWarningsTest {
    private static final Membership TWO = membership(Map.of(1L, "127.0.0.1:2380", 2L, "h:2"));

    @Test
    void doesNotWarnAboutAMatchingList() throws Exception {
        assertThat(membershipMismatch(Map.of("cluster.peers", "2=h:2"), TWO)).isNull();
        assertThat(membershipMismatch(Map.of(), TWO)).isNull();
        var joining = Map.of("cluster.peers", "2=h:2", "cluster.join", "true");
        assertThat(membershipMismatch(joining, TWO)).isNull();
        assertThat(membershipMismatch(joining, membership(Map.of(2L, "h:2")))).isNull();
    }

    @Test
    void reportsTheConfiguredAndActualMembers() throws Exception {
        assertThat(membershipMismatch(Map.of("cluster.peers", "2=h:3"), TWO))
                .isEqualTo(
                        "the configuration lists the members {1=127.0.0.1:2380,"
                                + " 2=h:3}, but the cluster membership is"
                                + " {1=127.0.0.1:2380, 2=h:2}: the membership in the Raft"
                                + " log is authoritative; change it with commands such as"
                                + " 'balsa member move', not by editing configuration"
                                + " files");
        assertThat(membershipMismatch(Map.of("cluster.peers", "2=h:2,3=h:3"), TWO))
                .contains("3=h:3}");
    }

    /// A joining member identifies its cluster by the initial members, which may have left since.
    @Test
    void doesNotWarnAJoiningMemberAboutRemovedInitialMembers() throws Exception {
        var joining =
                Map.of("cluster.peers", "2=h:2,3=h:3", "cluster.join", "true", "node.node_id", "4");

        assertThat(membershipMismatch(joining, membership(Map.of(2L, "h:9", 4L, "h:3")))).isNull();
    }

    @Test
    void suggestsTheMoveCommandToAMovedMember() throws Exception {
        var moved = ConfigReader.withoutFile(Map.of("node.listen_addr", "127.0.0.1:7"));

        assertThat(StartupWarnings.move(moved, TWO))
                .isEqualTo(
                        "the cluster membership has this member at"
                                + " 127.0.0.1:2380, but it now advertises 127.0.0.1:7: run"
                                + " 'balsa member move 1=127.0.0.1:7' if you have not done"
                                + " so yet");
        assertThat(StartupWarnings.move(ConfigReader.withoutFile(Map.of()), TWO)).isNull();
        assertThat(StartupWarnings.move(moved, Membership.NONE)).isNull();
    }

    private static @Nullable String membershipMismatch(
            Map<String, String> settings, Membership known) throws Exception {
        return StartupWarnings.membershipMismatch(ConfigReader.withoutFile(settings), known);
    }

    private static Membership membership(Map<Long, String> addresses) {
        var all = new TreeMap<MemberId, String>();
        addresses.forEach((id, address) -> all.put(MemberId.of(id), address));
        return Membership.ofVoters(all);
    }
}
