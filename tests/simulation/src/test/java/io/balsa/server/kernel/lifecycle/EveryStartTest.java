package io.balsa.server.kernel.lifecycle;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import io.balsa.base.Disk;
import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.lifecycle.Deployment.History;
import io.balsa.server.kernel.lifecycle.Deployment.Read;
import io.balsa.server.kernel.lifecycle.Deployment.Way;
import io.balsa.simulator.cluster.SimulatedServer;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Starts a member with its usual settings: in every way, after every history, with its disk in
/// every state, and with its peers in every state.
@Tag("extended")
class EveryStartTest {
    private static final Duration A_WHILE = Duration.ofSeconds(6);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private enum Peers {
        UP,
        DOWN,
        /// Like the member itself, but in another place.
        DAMAGED
    }

    private enum Files {
        LOG(".log"),
        BALLOT("ballot"),
        SNAPSHOT(".snapshot"),
        REVISIONS(".rev"),
        TAIL(".tail"),
        RECOVERY("committed");

        final String suffix;

        Files(String suffix) {
            this.suffix = suffix;
        }
    }

    private enum Harm {
        DAMAGED,
        TRUNCATED,
        MISSING
    }

    private sealed interface State {}

    private enum Whole implements State {
        INTACT,
        EMPTY,
        OLDER_COPY,
        CLONE,
        FOREIGN
    }

    private record Harmed(Files files, Harm harm) implements State {}

    static Stream<Arguments> deployments() {
        return Stream.of(Way.values())
                .flatMap(way ->
                        Stream.of(History.values()).map(history -> Arguments.of(way, history)));
    }

    private static List<State> states() {
        var states = new ArrayList<State>(List.of(Whole.values()));
        for (var files : Files.values()) {
            Stream.of(Harm.values()).forEach(harm -> states.add(new Harmed(files, harm)));
        }
        return states;
    }

    @ParameterizedTest
    @MethodSource("deployments")
    void losesNothingAndHealsOrNamesTheRemedy(Way way, History history) throws Exception {
        var deployment = new Deployment(members, way, history);
        deployment.crash();
        var foreign = foreignMember();
        var copies = deployment.all().stream().map(SimulatedServer::copyData).toList();
        var softly = new SoftAssertions();
        for (var state : states()) {
            for (var peers : Peers.values()) {
                var row = new Row(deployment, history, state, peers);
                if (row.exists()) {
                    deployment.crash();
                    copies.forEach(Runnable::run);
                    var violation = row.run(foreign);
                    softly.assertThat(violation).as("%s, peers %s", state, peers).isEmpty();
                }
            }
        }
        softly.assertAll();
    }

    @ParameterizedTest
    @EnumSource(names = {"IDS", "LIST", "DISCOVERY"})
    void aSingleMemberFoundsItsClusterWhereverItsFirstStartCrashes(Way way) throws Exception {
        var deployment = new Deployment(members, way, History.ALONE);
        var member = deployment.first;
        for (var nanos = 1_000L; nanos < 100_000_000; nanos *= 2) {
            member.crash();
            member.wipe();
            member.start();
            members.advance(Duration.ofNanos(nanos));
            member.crash();
            member.start();

            members.await(() -> deployment.serves(member));
        }
    }

    private SimulatedServer foreignMember() {
        var member =
                members.start(
                        VirtualMembers.settings(
                                9,
                                0,
                                Map.of(
                                        "cluster.join",
                                        "false",
                                        "cluster.bootstrap",
                                        "true",
                                        "cluster.name",
                                        "other")));
        members.advance(Duration.ofSeconds(1));
        member.switchOff();
        return member;
    }

    private final class Row {
        private final Deployment deployment;
        private final History history;
        private final State state;
        private final Peers peers;
        private final SimulatedServer member;

        Row(Deployment deployment, History history, State state, Peers peers) {
            this.deployment = deployment;
            this.history = history;
            this.state = state;
            this.peers = peers;
            this.member = deployment.first;
        }

        boolean exists() {
            var hasOthers = history != History.ALONE && history != History.SHRUNK;
            return switch (peers) {
                case UP -> hasOthers && (state != Whole.CLONE || history.hasPeers());
                case DOWN -> state != Whole.CLONE;
                case DAMAGED -> history.hasPeers() && state instanceof Harmed;
            };
        }

        /// Empty if all is well.
        String run(SimulatedServer foreign) throws IOException {
            var cluster = requireNonNull(member.identity()).cluster();
            switch (state) {
                case Whole.INTACT -> {}
                case Whole.EMPTY -> member.wipe();
                case Whole.OLDER_COPY -> deployment.olderCopy.run();
                case Whole.CLONE -> member.copyDataOf(deployment.others.getFirst());
                case Whole.FOREIGN -> member.copyDataOf(foreign);
                case Harmed harmed -> {
                    var victims = peers == Peers.DAMAGED ? deployment.all() : List.of(member);
                    for (var i = 0; i < victims.size(); i++) {
                        harm(victims.get(i), harmed, i);
                    }
                }
            }
            if (peers != Peers.DOWN) {
                deployment.others.forEach(SimulatedServer::start);
                members.advance(Duration.ofSeconds(3));
            }
            member.start();
            members.advance(A_WHILE);
            var violation = check(cluster, peers == Peers.UP && history.hasPeers());
            if (violation.isEmpty() && peers == Peers.DOWN && history.hasPeers()) {
                deployment.others.forEach(SimulatedServer::start);
                members.advance(A_WHILE);
                violation = check(cluster, true);
            }
            return violation;
        }

        /// @param hasSource whether a majority with intact data is running
        private String check(long cluster, boolean hasSource) throws IOException {
            var serves = deployment.serves(member);
            var reads = serves ? deployment.readAll(member) : List.<Read>of();
            var identity = member.identity();
            var isOwnCluster = identity != null && identity.cluster() == cluster;
            // No member can tell that it is behind while it reaches none that is ahead.
            var cannotKnow = !hasSource && (state == Whole.OLDER_COPY || !isOwnCluster);
            if (reads.contains(Read.WRONG) && !cannotKnow && state != Whole.FOREIGN) {
                return "it serves without acknowledged writes: " + reads;
            }
            if (!hasSource && quarantines() && !(serves && !reads.contains(Read.FAILS))) {
                return "it has given up files that no member can replace";
            }
            if (serves
                    && isOwnCluster
                    && !history.hasPeers()
                    && deployment.others.stream().anyMatch(deployment::serves)) {
                return "the predecessor serves beside it";
            }
            if (reads.contains(Read.FAILS)) {
                members.advance(A_WHILE); // Only the read may have found the damage.
                reads = deployment.readAll(member);
            }
            var advice = advice();
            var isHealed = serves && !reads.contains(Read.FAILS);
            if (hasSource
                    && !deployment.others.stream()
                            .allMatch(other ->
                                    !deployment.readAll(other).contains(Read.WRONG)
                                            && deployment.serves(other))) {
                return "the majority does not serve";
            } else if (mustHeal(hasSource) && !isHealed) {
                return "it has not healed: %s %s".formatted(reads, advice);
            }
            var hasRemedy =
                    advice.matches(
                            "(?s).*(balsa |etcdctl |force_new|directory|Overwrite|[Ss]tart).*");
            return isHealed || hasRemedy ? "" : "it names no remedy: " + advice;
        }

        private boolean mustHeal(boolean hasSource) {
            if (state == Whole.INTACT) {
                return hasSource || !history.hasPeers();
            }
            return hasSource && state instanceof Harmed;
        }

        private boolean quarantines() throws IOException {
            for (var each : deployment.all()) {
                var disk = each.disk();
                if (!each.hasProcess()) {
                    disk.powerOn();
                }
                if (Stream.concat(disk.list().stream(), each.storeDisk().list().stream())
                        .anyMatch(name -> name.endsWith(".damaged"))) {
                    return true;
                }
            }
            return false;
        }

        private String advice() {
            if (!member.isUp()) {
                return member.refusal() + member.reasonForWaiting();
            }
            return member.running().kernel().health().verdict().getProblemsList().stream()
                    .map(problem -> problem.getDescription() + " " + problem.getRemedy())
                    .collect(joining(" "));
        }
    }

    /// @param place makes the damage differ between members, where it can
    private static void harm(SimulatedServer victim, Harmed how, int place) throws IOException {
        victim.disk().powerOn();
        var disk =
                switch (how.files) {
                    case LOG, BALLOT, SNAPSHOT -> victim.disk();
                    case REVISIONS, TAIL -> victim.storeDisk();
                    case RECOVERY -> victim.recoveryDisk();
                };
        var names = disk.list().stream().filter(name -> name.endsWith(how.files.suffix)).toList();
        if (how.harm == Harm.MISSING) {
            for (var name : names) {
                disk.delete(name);
            }
        } else if (!names.isEmpty()) {
            rewrite(disk, names.getLast(), how.harm, place);
        }
    }

    private static void rewrite(Disk disk, String name, Harm harm, int place) throws IOException {
        ByteBuffer bytes;
        try (var file = disk.open(name)) {
            bytes = ByteBuffer.allocate((int) file.size());
            file.read(0, bytes);
        }
        var used = bytes.capacity();
        while (used > 1 && bytes.get(used - 1) == 0) {
            used--;
        }
        var position = used * (3 * place + 1) / 8;
        if (harm == Harm.DAMAGED) {
            bytes.put(position, (byte) ~bytes.get(position));
        } else {
            bytes.position(position);
        }
        disk.delete(name);
        try (var file = disk.grow(name)) {
            file.append(bytes.flip());
            file.sync();
        }
    }
}
