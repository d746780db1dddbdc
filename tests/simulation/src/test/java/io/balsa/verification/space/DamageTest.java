package io.balsa.verification.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.Disk;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.LogTrust;
import io.balsa.server.VirtualMembers;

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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// The table of damages, for every way to run the library.
///
/// In each row, all processes crash after some writes, and some of them find their files damaged.
/// The cluster must heal by itself if a quorum runs, and each entry is intact somewhere. Otherwise
/// it must not serve what is left.
class DamageTest {
    private static final int KEYS = 60;
    private static final int VALUE_BYTES = 10_000;
    private static final int GROUPS = 3;

    @RegisterExtension final VirtualMembers servers = new VirtualMembers();

    enum Subject {
        MEMBER,
        HOST,
        SERVER
    }

    enum Damage {
        /// In another entry on each process.
        FLIPPED_BIT,

        SAME_FLIPPED_BIT,

        /// Another one on each process.
        MISSING_SEGMENT,

        MISSING_END,

        /// The newest files of the log are as they were before the last writes.
        LOST_WRITES,

        MISSING_LOG,
        CORRUPT_SNAPSHOT
    }

    enum Victims {
        ONE(List.of(0), 3),
        TWO(List.of(0, 1), 3),
        ALL(List.of(0, 1, 2), 3),

        /// The third process never returns, so the quorum needs the damaged one.
        ONE_OF_TWO(List.of(0), 2),

        TWO_OF_TWO(List.of(0, 1), 2);

        @SuppressWarnings("ImmutableEnumChecker") // From List.of.
        private final List<Integer> damaged;

        private final int running;

        Victims(List<Integer> damaged, int running) {
            this.damaged = damaged;
            this.running = running;
        }
    }

    enum Outcome {
        HEALS,
        WAITS
    }

    private static final String TABLE =
            """
            damage            ONE    TWO    ALL    ONE_OF_TWO  TWO_OF_TWO
            FLIPPED_BIT       HEALS  HEALS  HEALS  HEALS       HEALS
            SAME_FLIPPED_BIT  HEALS  HEALS  WAITS  HEALS       WAITS
            MISSING_SEGMENT   HEALS  HEALS  HEALS  HEALS       HEALS
            MISSING_END       HEALS  WAITS  WAITS  WAITS       WAITS
            LOST_WRITES       HEALS  WAITS  WAITS  WAITS       WAITS
            MISSING_LOG       HEALS  -      -      WAITS       WAITS
            CORRUPT_SNAPSHOT  HEALS  HEALS  HEALS  HEALS       HEALS
            """;

    static List<Arguments> table() {
        var lines = TABLE.lines().map(line -> line.split(" +")).toList();
        var rows = new ArrayList<Arguments>();
        for (var subject : Subject.values()) {
            for (var line : lines.subList(1, lines.size())) {
                for (var column = 1; column < line.length; column++) {
                    if (!line[column].equals("-")) {
                        rows.add(
                                Arguments.of(
                                        subject, line[0], lines.getFirst()[column], line[column]));
                    }
                }
            }
        }
        return rows;
    }

    @Tag("extended")
    @ParameterizedTest
    @MethodSource("table")
    void theClusterHealsOrServesNothing(
            Subject subject, Damage damage, Victims victims, Outcome outcome) throws IOException {
        var cluster =
                switch (subject) {
                    case MEMBER -> new LibraryDeployment(new MemberAssembly());
                    case HOST ->
                            new LibraryDeployment(new HostAssembly(GROUPS, Deployment.FILE_BYTES));
                    case SERVER -> new ServerDeployment(servers);
                };
        var groups = cluster.states(0).size();
        var earlier = new ArrayList<Map<String, ByteBuffer>>();
        for (var key = 0; key < KEYS; key++) {
            cluster.put(key, VALUE_BYTES);
            for (var process = 0; key == KEYS / 2 && process < Deployment.SIZE; process++) {
                earlier.add(segmentsOf(cluster.log(process)));
            }
        }
        for (var process = 0;
                damage == Damage.CORRUPT_SNAPSHOT && process < Deployment.SIZE;
                process++) {
            cluster.snapshot(process);
        }
        cluster.advance(Duration.ofSeconds(3));
        for (var process = 0; process < Deployment.SIZE; process++) {
            cluster.stop(process);
            cluster.disk(process).powerOn();
        }

        for (var process : victims.damaged) {
            inflict(damage, cluster, process, earlier.get(process));
        }
        for (var process = 0; process < victims.running; process++) {
            cluster.start(process);
        }
        cluster.advance(Duration.ofSeconds(30));

        var states =
                IntStream.range(0, victims.running)
                        .mapToObj(cluster::states)
                        .flatMap(List::stream)
                        .toList();
        var leaders = states.stream().filter(RaftState::isLeader).toList();
        if (outcome == Outcome.WAITS) {
            assertThat(leaders).hasSizeLessThan(groups);
            return;
        }
        assertThat(leaders).hasSize(groups);
        assertThat(states)
                .hasSize(groups * victims.running)
                .allMatch(state -> state.logTrust() == LogTrust.PROVEN);
        cluster.put(KEYS, VALUE_BYTES);
        cluster.advance(Duration.ofSeconds(1));
        for (var process = 0; process < victims.running; process++) {
            for (var key = 0; key <= KEYS; key++) {
                assertThat(cluster.holds(process, key, VALUE_BYTES))
                        .as("key %d on process %d", key, process)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void healsAnotherFlippedBitOnEachProcess(Subject subject) throws IOException {
        theClusterHealsOrServesNothing(subject, Damage.FLIPPED_BIT, Victims.ALL, Outcome.HEALS);
    }

    private static void inflict(
            Damage damage, Deployment cluster, int process, Map<String, ByteBuffer> earlier)
            throws IOException {
        var log = cluster.log(process);
        var segments = List.copyOf(segmentsOf(log).keySet());
        switch (damage) {
            case FLIPPED_BIT -> flip(log, segments.get(1 + 2 * process), VALUE_BYTES / 2);
            case SAME_FLIPPED_BIT -> flip(log, segments.get(1), VALUE_BYTES / 2);
            case MISSING_SEGMENT -> log.delete(segments.get(1 + 2 * process));
            case MISSING_END -> log.delete(segments.getLast());
            case LOST_WRITES -> {
                for (var name : segments) {
                    if (earlier.containsKey(name)) {
                        try (var file = log.open(name)) {
                            file.write(0, earlier.get(name));
                        }
                    } else {
                        log.delete(name);
                    }
                }
            }
            case MISSING_LOG -> {
                for (var name : log.list()) {
                    if (name.matches("ballot|base|.*\\.log")) {
                        log.delete(name);
                    }
                }
            }
            case CORRUPT_SNAPSHOT -> {
                var snapshots = cluster.snapshots(process);
                var name =
                        snapshots.list().stream()
                                .filter(each -> each.endsWith(".snapshot"))
                                .findAny();
                flip(snapshots, name.orElseThrow(), 4_200);
            }
        }
    }

    private static SortedMap<String, ByteBuffer> segmentsOf(Disk log) throws IOException {
        var segments = new TreeMap<String, ByteBuffer>();
        for (var name : log.list()) {
            if (name.endsWith(".log")) {
                try (var file = log.open(name)) {
                    var content = ByteBuffer.allocate((int) file.size());
                    file.read(0, content);
                    segments.put(name, content.flip());
                }
            }
        }
        return segments;
    }

    private static void flip(Disk disk, String name, int position) throws IOException {
        try (var file = disk.open(name)) {
            var one = ByteBuffer.allocate(1);
            file.read(position, one);
            file.write(position, one.put(0, (byte) (one.get(0) ^ 1)).clear());
        }
    }
}
