package io.balsa.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import static java.util.concurrent.TimeUnit.HOURS;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.Polling;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A [ChaosRun] that upgrades all members but one, goes back, and then upgrades all, with faults
/// after each member. After that, there is no way back.
///
/// `tests/releases/upgrade.sh` builds the two launchers, `upgrade.from` and `upgrade.to`. In the
/// second, a rotation of the token key stands for a feature that needs the next cluster version.
@Tag("nightly")
class UpgradeIT {
    private static final String OLD = System.getProperty("upgrade.from", "");
    private static final String NEW = System.getProperty("upgrade.to", "");
    private static final Duration FAULTS = Duration.ofSeconds(Long.getLong("upgrade.seconds", 10));

    @RegisterExtension private final Cluster processes = new Cluster();

    @Test
    @Timeout(value = 24, unit = HOURS) // The length is a parameter, and every wait has a timeout.
    void goesBackUntilAllMembersAreUpgraded() throws Exception {
        assumeFalse(OLD.isEmpty() || NEW.isEmpty(), "tests/releases/upgrade.sh runs this test");

        new ChaosRun(processes, 3, List.of(OLD)).check(UpgradeIT::upgrade);
    }

    private static void upgrade(ChaosCluster cluster, Nemesis nemesis) throws Exception {
        nemesis.injectFor(FAULTS, _ -> true);
        var last = cluster.members().last();
        for (var launcher : List.of(NEW, OLD, NEW)) {
            for (var member : cluster.members().headSet(last)) {
                install(cluster, member, launcher);
                if (launcher.equals(NEW)) {
                    assertThatThrownBy(() -> useTheNewVersion(cluster, member))
                            .hasMessageContaining("too old for this command");
                }
                nemesis.injectFor(FAULTS, _ -> true);
            }
        }
        var formats = new TreeMap<Integer, String>();
        for (var member : cluster.members()) {
            formats.put(member, format(cluster, member));
        }
        install(cluster, last, NEW);
        nemesis.injectFor(FAULTS, _ -> true);
        cluster.retry("the new version is used", () -> useTheNewVersion(cluster, 1));
        for (var member : cluster.members()) {
            Polling.untilTrue(
                    "the directory has the new version",
                    () -> !format(cluster, member).equals(formats.get(member)));
            assertTheOldBuildRefuses(cluster, member);
        }
        nemesis.injectFor(FAULTS, _ -> true);
        nemesis.fillDisksWithHistory();
    }

    private static void install(ChaosCluster cluster, int member, String launcher)
            throws Exception {
        System.out.printf("member %d gets %s%n", member, launcher);
        cluster.slot(member).install(List.of(launcher));
        cluster.restart(member);
    }

    private static void useTheNewVersion(ChaosCluster cluster, int member) {
        cluster.root(member).users().rotateTokenKey();
    }

    private static String format(ChaosCluster cluster, int member) throws IOException {
        return Files.readString(cluster.slot(member).dataDirectory().resolve("FORMAT"));
    }

    private static void assertTheOldBuildRefuses(ChaosCluster cluster, int member)
            throws Exception {
        var slot = cluster.slot(member);
        slot.kill();
        var before = files(slot.dataDirectory());
        var logged = slot.process().log().length();

        slot.install(List.of(OLD));
        slot.process().start();

        assertThat(slot.process().awaitExit()).isOne();
        assertThat(slot.process().log().substring(logged))
                .containsPattern("has format version \\d+, but this version of Balsa reads");
        assertThat(files(slot.dataDirectory())).isEqualTo(before);
        slot.install(List.of(NEW));
        slot.process().start();
        cluster.recover();
    }

    private static Map<Path, String> files(Path directory) throws IOException {
        var found = new TreeMap<Path, String>();
        try (var files = Files.walk(directory)) {
            for (var file : files.toList()) {
                var hash = Files.isDirectory(file) ? 0 : Arrays.hashCode(Files.readAllBytes(file));
                found.put(file, Files.getLastModifiedTime(file) + " " + hash);
            }
        }
        return found;
    }
}
