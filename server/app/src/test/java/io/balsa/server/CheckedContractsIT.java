package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.raft.core.Ballot;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Membership;
import io.balsa.raft.log.ContractViolation;
import io.balsa.raft.log.Entry;
import io.balsa.raft.log.LogWrite;
import io.balsa.raft.log.MembershipFormat;
import io.balsa.raft.node.RaftNode;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.node.runtime.ThreadRuntime;
import io.balsa.server.config.ConfigReader;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.startup.MemberStarter;
import io.balsa.server.startup.OpenPorts;
import io.balsa.server.startup.PeerPortOpener;
import io.balsa.server.startup.StorageOpener;
import io.balsa.server.telemetry.metrics.ServerMetrics;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Checks a member whose log returns a different entry than at its start.
class CheckedContractsIT {
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir private Path directory;

    private final OpenResources parts = new OpenResources();

    @AfterEach
    void close() {
        parts.close();
    }

    @Test
    void stopsIfContractChecksAreEnabled() throws Exception {
        var node = startOnALogThatChanges(true);

        assertThatThrownBy(() -> node.termination().get(LONG.toSeconds(), TimeUnit.SECONDS))
                .hasRootCauseInstanceOf(ContractViolation.class)
                .rootCause()
                .hasMessageContaining("entries read back as they were written");
    }

    @Test
    void keepsRunningIfContractChecksAreDisabled() throws Exception {
        var node = startOnALogThatChanges(false);

        node.await().recovered(LONG).join();
        assertThat(node.termination()).isNotDone();
    }

    private RaftNode<LazyResult> startOnALogThatChanges(boolean isChecked) throws Exception {
        var config = config(isChecked);
        var first = new LogWrite(new Ballot(1, null), 0, List.of(alone(), blank(1)));
        try (var before = new OpenResources()) {
            var disks = StorageOpener.open(config, before);
            disks.log().write(first);
            before.release(disks.claim()); // As a member that has run would.
        }
        var disks = StorageOpener.open(config, parts);
        disks.log().write(new LogWrite(null, 1, List.of(blank(2))));
        var metrics = parts.add(new ServerMetrics(config.node().id()));
        var transport = PeerPortOpener.open(config, parts, metrics, disks.cluster(), OpenPorts.ALL);
        var environment =
                new RaftSetup.Environment(
                        new ThreadRuntime("member"),
                        disks.log(),
                        disks.snapshots(),
                        transport,
                        new SplittableRandom(),
                        Observer.NONE);
        return parts.add(
                RaftNode.start(new MemberStarter(config).raftSetup(new KvStore(), environment)));
    }

    private ServerConfig config(boolean isChecked) throws Exception {
        var settings = new HashMap<>(TestMembers.settings(directory));
        settings.put("raft.check_contracts", Boolean.toString(isChecked));
        return ConfigReader.withoutFile(settings);
    }

    /// The member is a single-member cluster.
    private static Entry alone() {
        var voters = Membership.ofVoters(new TreeMap<>(Map.of(MemberId.of(1), "127.0.0.1:1")));
        var payload = MembershipFormat.encode(voters);
        return new Entry(new EntryId(1, 1), Entry.Kind.MEMBERSHIP, payload);
    }

    private static Entry blank(long term) {
        return Entry.blank(new EntryId(term, 2));
    }
}
