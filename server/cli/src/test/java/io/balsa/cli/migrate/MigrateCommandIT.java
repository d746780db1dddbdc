package io.balsa.cli.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.CliRunner;
import io.balsa.server.Server;
import io.balsa.server.config.ConfigReader;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Migrates from a server with etcd's API, which is Balsa here.
/// `tests/compatibility/etcdctl/migrate.sh` uses a real etcd.
class MigrateCommandIT {
    @RegisterExtension final TestCluster cluster = new TestCluster();

    @TempDir private Path directory;

    private String old = "";
    private String target = "";

    @BeforeEach
    void beginWithASnapshot() throws Exception {
        old = TestCluster.endpoint(cluster.alone());
        run("put", "a", "1", "-e", old);
        var lease = run("lease", "grant", "1h", "-e", old, "-o", "json");
        run("put", "leased", "1", "--lease", field("lease", lease), "-e", old);
        var file = directory.resolve("saved").toString();
        run("snapshot", "save", file, "-e", old);
        var settings =
                Map.of(
                        "node.data_dir", directory.resolve("new").toString(),
                        "node.listen_addr", "127.0.0.1:0",
                        "http.listen_addr", "127.0.0.1:0",
                        "cluster.name", "new");
        var restore =
                new ArrayList<>(
                        List.of(
                                "snapshot",
                                "restore",
                                file,
                                "--keep-revisions",
                                "--lease-grace",
                                "1h"));
        settings.forEach((key, value) -> restore.addAll(List.of("--set", key + "=" + value)));
        run(restore.toArray(String[]::new));
        target =
                TestCluster.endpoint(
                        cluster.keep(Server.start(ConfigReader.withoutFile(settings))));
    }

    @Test
    void copiesLaterWritesAndBlocksPutsOnTheSource() {
        run("put", "a", "2", "-e", old);
        run("put", "b", "3", "-e", old);
        run("del", "b", "-e", old);

        assertThat(run("migrate", "--from", old, "-e", target, "--switch"))
                .contains("at revision 6, Balsa at 3")
                .contains("has all of etcd's data, including 1 leases");

        assertThat(changes(target)).isEqualTo(changes(old));
        assertThat(CliRunner.run("put", "late", "x", "-e", old).err()).contains("space exceeded");
        run("put", "a", "4", "-e", target);
    }

    @Test
    void rejectsATargetWithOtherWrites() {
        run("put", "a", "2", "-e", old);
        run("put", "mine", "x", "-e", target);

        var outcome = CliRunner.run("migrate", "--from", old, "-e", target, "--switch");

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err()).contains("Balsa's data differs from etcd's at revision 4");
        run("put", "a", "3", "-e", old);
    }

    private static String changes(String endpoint) {
        return run(("watch  --prefix --revision 2 --changes 5 -o json -e " + endpoint).split(" "));
    }

    private static String field(String name, String json) {
        return json.replaceAll("(?s).*\"" + name + "\"\\s*:\\s*\"?([^\",}\\s]+).*", "$1");
    }

    private static String run(String... arguments) {
        var outcome = CliRunner.run(arguments);
        assertThat(outcome.exitCode()).as("%s: %s", List.of(arguments), outcome.err()).isZero();
        return outcome.out();
    }
}
