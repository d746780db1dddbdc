package io.balsa.cli.debug;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

class DebugCommandIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @TempDir private Path directory;

    @Test
    void findsTheOtherMembersAndReportsOneThatIsDown() throws Exception {
        var servers = cluster.three();
        var leader = TestCluster.leader(servers);
        var down = TestCluster.without(leader, servers).getFirst();
        TestCluster.awaitAllApplied(servers);
        down.close();
        var archive = directory.resolve("debug.zip");

        var outcome =
                CliRunner.run("debug", "-e", TestCluster.endpoint(leader), "--file=" + archive);

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.out()).containsPattern(TestCluster.endpoint(down) + " +nothing ");
        try (var zip = new ZipFile(archive.toFile())) {
            assertThat(zip.stream().map(ZipEntry::getName))
                    .filteredOn(name -> name.matches(".*/member-\\d/metrics-recent.csv"))
                    .hasSize(2);
        }
    }

    @Test
    void rejectsAPathThatIsNoFileBeforeItCallsAMember() {
        for (var path : List.of(directory, directory.resolve("missing/debug.zip"))) {
            var outcome =
                    CliRunner.run("debug", "-e", TestCluster.unusedEndpoint(), "--file=" + path);

            assertThat(outcome.exitCode()).isEqualTo(ExitCode.USAGE);
        }
    }

    @Test
    void writesNoArchiveIfNoMemberResponds() {
        var archive = directory.resolve("debug.zip");

        var outcome =
                CliRunner.run("debug", "-e", TestCluster.unusedEndpoint(), "--file=" + archive);

        assertThat(outcome.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
        assertThat(archive).doesNotExist();
    }
}
