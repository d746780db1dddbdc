package io.balsa.scenarios.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.MemberProcess;
import io.balsa.scenarios.Polling;
import io.balsa.scenarios.ShellCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Runs three [CarelessMember] processes, which reuse a buffer after proposing it, propose without
/// backpressure, block the apply thread, and throw from the state machine.
@Tag("nightly")
class CarelessApplicationIT {
    /// Twice the library's default, for a busy machine.
    private static final int ELECTION_MILLIS = Integer.getInteger("scenario.electionMillis", 2_000);

    private static final int FLOOD_COMMANDS = 60_000;
    private static final Pattern LEADER =
            Pattern.compile("member (\\d) became leader in term (\\d+)");

    @RegisterExtension private final Cluster cluster = new Cluster();

    /// By member id, the length of its output when it was sent its last command.
    private final Map<Integer, Integer> offsets = new HashMap<>();

    @Test
    void misuseIsHarmlessOrReportedClearly() throws Exception {
        for (var id = 1; id <= 3; id++) {
            cluster.add(id);
        }
        aFailedStartDoesNotClaimTheDirectory();
        aProposedBufferCanBeReused();
        aFloodOfProposalsCausesNoElection();
        shutdownCancelsASlowSnapshot();
        aBlockedApplyThreadIsReported();
        anExceptionInTheStateMachineIsReported();
    }

    private void aFailedStartDoesNotClaimTheDirectory() throws Exception {
        var first = cluster.member(1);
        assertThatThrownBy(() -> ShellCommand.run(command(9, first.dataDirectory())))
                .hasMessageContaining("IllegalStateException: the builder needs an address");

        for (var member : cluster.members()) {
            start(member);
        }
        leader();
        cluster.awaitLog(first, "the membership is now");
    }

    private void aProposedBufferCanBeReused() throws Exception {
        for (var member : cluster.members()) {
            send(member, "reuse 2000");
        }
        for (var member : cluster.members()) {
            awaitLine(member, "^reuse 2000: all applied");
        }

        var summaries = new TreeSet<String>();
        for (var member : cluster.members()) {
            send(member, "sum");
            summaries.add(awaitLine(member, "^sum: .* commands"));
        }
        assertThat(summaries).singleElement().asString().contains(" 6000 commands, 0 empty");
    }

    private void aFloodOfProposalsCausesNoElection() throws Exception {
        assertThat(call(leader(), "flood " + FLOOD_COMMANDS)).endsWith(": 0 failed, 0 terms later");
    }

    private void shutdownCancelsASlowSnapshot() throws Exception {
        var leader = leader();
        assertThat(call(leader, "snapshot")).endsWith("is being written");

        send(leader, "end");
        assertThat(leader.awaitExit()).isZero();
        assertThat(awaitLine(leader, "^end: ")).matches("end: took [0-2] s");

        start(leader);
        assertThat(call(leader, "propose")).startsWith("propose: applied");
    }

    /// The apply thread waits for a proposal, and there is no quorum left to commit it.
    private void aBlockedApplyThreadIsReported() throws Exception {
        var leader = leader();
        var followers = cluster.without(leader);
        for (var follower : followers) {
            follower.kill();
        }

        assertThat(call(leader, "wait")).containsPattern("failed after 1\\d s: .*RaftException");
        awaitLine(leader, "has not applied commands or served reads.*CarelessMember");

        for (var follower : followers) {
            start(follower);
        }
        assertThat(call(leader, "propose")).startsWith("propose: applied");
    }

    private void anExceptionInTheStateMachineIsReported() throws Exception {
        var leader = leader();

        assertThat(call(leader, "throw")).startsWith("throw: failed after");
        awaitLine(
                leader,
                "is stopping: the state machine threw"
                        + " .*IllegalArgumentException.* entry \\d+ ");
    }

    /// The member that has logged its leadership for the highest term.
    private MemberProcess leader() throws Exception {
        return Polling.until(
                "a leader",
                () -> {
                    cluster.requireRunning();
                    return cluster.members().stream()
                            .flatMap(member -> LEADER.matcher(member.log()).results())
                            .max(Comparator.comparingLong(line -> Long.parseLong(line.group(2))))
                            .map(line -> cluster.member(Integer.parseInt(line.group(1))));
                });
    }

    /// Sends a command, and returns the line with its result.
    private String call(MemberProcess member, String command) throws Exception {
        send(member, command);
        return awaitLine(member, "^" + command + ": ");
    }

    private void send(MemberProcess member, String command) throws IOException {
        offsets.put(member.id(), member.log().length());
        member.sendLine(command);
    }

    /// Waits for a matching line that was printed since the member's last command.
    private String awaitLine(MemberProcess member, String regex) throws Exception {
        var matches = Pattern.compile(regex).asPredicate();
        return Polling.until(
                "member %d prints '%s'".formatted(member.id(), regex),
                () -> {
                    member.requireRunning();
                    var output = member.log().substring(offsets.getOrDefault(member.id(), 0));
                    return output.lines().filter(matches).findFirst();
                });
    }

    private void start(MemberProcess member) throws IOException {
        member.start(command(member.id(), member.dataDirectory()));
    }

    private List<String> command(int id, Path dataDirectory) {
        var command = new ArrayList<>(MemberCommand.java(CarelessMember.class));
        command.add("" + id);
        command.add(MemberProcess.peerList(cluster.members()));
        command.add(dataDirectory.toString());
        command.add("" + ELECTION_MILLIS);
        return command;
    }
}
