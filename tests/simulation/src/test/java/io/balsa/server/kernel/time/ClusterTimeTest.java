package io.balsa.server.kernel.time;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

@Tag("extended")
class ClusterTimeTest {
    private static final Duration HALF_AN_HOUR = Duration.ofMinutes(30);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    /// The revision that was written just before each true time.
    private final NavigableMap<Instant, Long> written = new TreeMap<>();

    @ParameterizedTest
    @CsvSource({"1, 3", "-1, 3", "1, 90", "-1, 90"})
    void theLeadersWrongClockChangesNoTime(int sign, int seconds) {
        var leader = members.leader(members.three());
        write(leader, 10);

        leader.host().offsetWallClock(sign * HALF_AN_HOUR.toNanos());
        write(leader, seconds);
        leader.host().offsetWallClock(0);
        write(leader, 10);

        assertThat(doubts(leader)).isZero();
    }

    @Test
    void aLeaderWhoseClockWasAlwaysWrongGoesByTheOthers() {
        var all = VirtualMembers.settingsOfThree(Map.of()).stream().map(members::add).toList();
        all.getFirst().host().offsetWallClock(HALF_AN_HOUR.toNanos());
        all.reversed().forEach(SimulatedServer::start);
        assertThat(members.leader(all)).isEqualTo(all.getFirst());
        members.advance(Duration.ofSeconds(2));

        write(all.getFirst(), 10);

        assertThat(doubts(all.getLast())).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1, 3", "-1, 3", "1, 90", "-1, 90"})
    void aSingleMemberIsRightOrSaysThatItIsInDoubt(int sign, int seconds) {
        var member = members.alone();
        write(member, 10);

        member.host().offsetWallClock(sign * HALF_AN_HOUR.toNanos());
        write(member, seconds);
        member.host().offsetWallClock(0);
        write(member, 40);

        var doubts = doubts(member);
        assertThat(doubts).isPositive();
        assertThat(seconds > 3 || doubts <= 3).as("%d doubts", doubts).isTrue();
    }

    @Test
    void survivesARestartOfAllMembersAndAWriteRightAfterIt() {
        var all = members.three();
        write(members.leader(all), 5);
        all.forEach(SimulatedServer::crash);
        members.advance(Duration.ofMinutes(1));
        written.put(now(), written.lastEntry().getValue());

        all.forEach(SimulatedServer::start);
        write(members.leader(all), 5);

        assertThat(doubts(all.getFirst())).isZero();
    }

    @Test
    void compactionByAgeContinuesAcrossARestart() {
        var member = members.alone(Map.of("history.retention_secs", "100"));
        write(member, 90);
        members.restart(member);

        write(member, 50);

        var compacted = member.running().replica().compactedRevision();
        var write =
                written.entrySet().stream()
                        .filter(each -> each.getValue() == compacted)
                        .findFirst()
                        .orElseThrow();
        assertThat(Duration.between(write.getKey(), now()))
                .isBetween(Duration.ofSeconds(100), Duration.ofSeconds(110));
    }

    @Test
    void aFollowerProposesNoCompaction() {
        var settings = VirtualMembers.settingsOfThree(Map.of("history.retention_secs", "10"));
        settings.getFirst().put("history.retention_secs", "1000");
        var all = settings.stream().map(members::add).toList();
        all.reversed().forEach(SimulatedServer::start);
        assertThat(members.leader(all)).isEqualTo(all.getFirst());
        write(all.getFirst(), 30);

        assertThat(all.getLast().running().replica().compactedRevision()).isNegative();
    }

    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "3, false", "3, true"})
    void aClockThatJumpsAheadCompactsNothingEarly(int size, boolean restarts) {
        var retention = Map.of("history.retention_secs", "300");
        var leader =
                size == 1 ? members.alone(retention) : members.leader(members.three(retention));
        write(leader, 10);

        leader.host().offsetWallClock(Duration.ofDays(1).toNanos());
        if (restarts) {
            members.restart(leader);
        }
        write(leader, 200);
        assertThat(leader.running().replica().compactedRevision()).isNegative();

        write(leader, 300);
        assertThat(leader.running().replica().compactedRevision()).isBetween(100L, 215L);
    }

    private void write(SimulatedServer member, int seconds) {
        var keys = KVGrpc.newBlockingStub(members.channel(member));
        for (var i = 0; i < seconds; i++) {
            var put = keys.put(PutRequest.newBuilder().setKey(copyFromUtf8("k")).build());
            members.advance(Duration.ofMillis(500));
            written.put(now(), put.getHeader().getRevision());
            members.advance(Duration.ofMillis(500));
        }
    }

    /// Counts the times that are reported as doubtful, and checks the others.
    private int doubts(SimulatedServer member) {
        var times = member.running().replica().times();
        var doubts = 0;
        for (var write : written.entrySet()) {
            var millis = write.getKey().toEpochMilli();
            var moment = requireNonNull(times.at(millis));
            if (moment.isAmbiguous() || moment.completeMillis() < millis - 250) {
                doubts++;
            } else {
                assertThat(moment.revision())
                        .as("at %s", write.getKey())
                        .isEqualTo(write.getValue());
            }
        }
        return doubts;
    }

    private Instant now() {
        return members.client().host().timeOfDay();
    }
}
