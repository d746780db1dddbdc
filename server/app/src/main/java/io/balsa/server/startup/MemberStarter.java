package io.balsa.server.startup;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.transport.TransportTiming;
import io.balsa.server.api.etcd.WatchResponses;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.process.BuildInfo;
import io.balsa.server.service.member.Member;
import io.balsa.server.service.member.MemberEnvironment;
import io.balsa.server.service.member.MemberSettings;

import java.util.Map;
import java.util.TreeMap;

/// Starts a [Member] as its configuration says, on real or simulated hardware.
public record MemberStarter(ServerConfig config) {
    /// Starts the member, without its ports.
    ///
    /// @param replica an empty store
    /// @throws java.io.UncheckedIOException if the log or the snapshot cannot be used
    public Member start(KvStore replica, RaftSetup.Environment raft, MemberEnvironment services) {
        var setup = raftSetup(replica, raft);
        var member = Member.start(setup, replica, WatchResponses::encode, settings(), services);
        member.health().describe(BuildInfo.VERSION, sharedSettings());
        return member;
    }

    /// Applies what can be reloaded of `changed` to a member that this has started.
    public void reload(Member member, ServerConfig changed) {
        var latest = new MemberStarter(changed);
        member.reload(latest.settings());
        var shared = new TreeMap<>(latest.sharedSettings());
        shared.keySet().retainAll(ServerConfig.RELOADABLE);
        sharedSettings().forEach(shared::putIfAbsent);
        member.health().describe(BuildInfo.VERSION, shared);
    }

    /// The settings that make a cluster unsafe or unpredictable if its members disagree on them.
    /// Anyone may read their values.
    Map<String, Object> sharedSettings() {
        var requests = config.limits().requests();
        var history = config.history();
        return Map.of(
                "raft.election_timeout_ms",
                NANOSECONDS.toMillis(config.timing().electionMinNanos()),
                "raft.lease_reads",
                config.raft().options().hasLease(),
                "history.retention_secs",
                history.nanos() == Long.MAX_VALUE ? 0 : NANOSECONDS.toSeconds(history.nanos()),
                "history.retention_revisions",
                history.revisions() == Long.MAX_VALUE ? 0 : history.revisions(),
                "auth.token",
                config.security().tokens().keys() == null ? "simple" : "jwt",
                "limits.request_bytes_max",
                requests.requestBytesMax(),
                "limits.txn_operations_max",
                requests.operationsMax());
    }

    /// The setup of the member's Raft node.
    public RaftSetup<LazyResult> raftSetup(KvStore replica, RaftSetup.Environment environment) {
        var raft = config.raft();
        var autopilot = config.autopilot();
        var commandBytesMax = MessageSizeLimits.entryBytesMax();
        var setup =
                new RaftSetup<>(
                        config.node().id(),
                        GroupId.FIRST,
                        raft.timing(),
                        raft.limits(),
                        config.limits().member().withCommandBytesMax(commandBytesMax),
                        raft.options()
                                .withPromotionDelayNanos(
                                        autopilot.isEnabled() ? autopilot.stabilizationNanos() : 0),
                        config.snapshots(),
                        config.cluster().bootstrap()
                                ? Membership.ofVoters(ClusterId.initialMembers(config))
                                : null,
                        environment,
                        replica);
        return raft.checksContracts() ? setup.checked() : setup;
    }

    private MemberSettings settings() {
        var limits = config.limits();
        var tls = config.security().clients();
        var transfer = config.raft().leadershipTransfer();

        return new MemberSettings(
                limits.requests(),
                limits.watches(),
                config.history(),
                limits.quota(),
                config.storage().scrubIntervalNanos(),
                config.backups(),
                new MemberSettings.Access(
                        config.security().tokens(),
                        config.security().admin().rootPassword(),
                        config.security().admin().admitsCertificates(),
                        tls == null || tls.commonNameIsUser(),
                        tls != null && tls.demandsCertificate(),
                        config.authenticatesPeers(),
                        config.security().admin().allowsSelfJoin(),
                        config.cluster().isJoining(),
                        TransportTiming.DEFAULT.backoffMaxNanos()),
                config.autopilot(),
                transfer.enabled() ? transfer.timeoutNanos() : 0);
    }
}
