package io.balsa.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.balsa.cli.CliRunner;
import io.balsa.client.BalsaClient;
import io.balsa.client.EtcdProcess;
import io.balsa.testkit.TestCluster;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// `balsa migrate --switch` from a real etcd.
class SwitchFromEtcdIT {
    private static final Duration TTL = Duration.ofSeconds(6);

    @RegisterExtension final TestCluster cluster = new TestCluster();

    @Test
    void etcdChangesNothingMoreAndItsRenewalsKeepALeaseAlive() throws Exception {
        assumeTrue(EtcdProcess.isInstalled(), "etcd is not installed (Debian: etcd-server)");
        var etcd = cluster.keep(new EtcdProcess());
        var target = TestCluster.endpoint(cluster.alone());
        var old = cluster.keep(BalsaClient.of(etcd.endpoint()));
        var moved = cluster.keep(BalsaClient.of(target)).keys();
        old.keys().withTimeout(TestCluster.TIMEOUT).text("any");
        var renewed = old.leases().keepAlive(TTL).id();
        old.keys().put("renewed", "1", renewed);
        old.keys().put("abandoned", "1", old.leases().grant(TTL.multipliedBy(2)).id());

        var command =
                "migrate --switch --timeout 3s --from %s -e %s".formatted(etcd.endpoint(), target);
        var migration =
                CompletableFuture.supplyAsync(
                        () -> CliRunner.run(command.split(" ", -1)), Thread::startVirtualThread);
        TestCluster.await(() -> migration.isDone() || !old.maintenance().alarms().isEmpty());

        assertThatThrownBy(() -> old.keys().delete("renewed")).hasMessageContaining("corrupt");
        assertThatThrownBy(() -> old.leases().revoke(renewed)).hasMessageContaining("corrupt");
        // This lease lasts longer than the other would without renewals.
        TestCluster.await(() -> migration.isDone() || moved.text("abandoned").isEmpty());
        assertThat(migration).isNotDone();
        assertThat(moved.text("renewed")).contains("1");

        etcd.kill();
        assertThat(migration.join().exitCode()).as(migration.join().err()).isZero();
    }
}
