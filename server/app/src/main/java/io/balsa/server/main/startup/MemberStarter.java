package io.balsa.server.main.startup;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.RaftSetup;
import io.balsa.server.api.BuildInfo;
import io.balsa.server.api.etcd.WatchResponses;
import io.balsa.server.kernel.backup.archive.Keyring;
import io.balsa.server.kernel.member.Member;
import io.balsa.server.kernel.member.MemberEnvironment;
import io.balsa.server.main.config.ServerConfig;
import io.balsa.server.main.config.Settings;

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
        var member =
                Member.start(setup, replica, WatchResponses::encode, config.member(), services);
        member.health().describe(BuildInfo.VERSION, sharedSettings(member, config));
        return member;
    }

    /// Applies what can be reloaded of `changed` to a member that this has started.
    public void reload(Member member, ServerConfig changed) {
        member.reload(changed.member());
        member.health().describe(BuildInfo.VERSION, sharedSettings(member, changed));
    }

    /// The settings that members compare: those of the start, or of `latest` if they are
    /// reloadable. Anybody can read a difference, so the backup's URL and key are hashed.
    private Map<String, String> sharedSettings(Member member, ServerConfig latest) {
        var shared = new TreeMap<String, String>();
        for (var setting : Settings.all()) {
            if (setting.isShared()) {
                shared.put(setting.key(), (setting.isReloadable() ? latest : config).text(setting));
            }
        }
        var url = config.get(Settings.BACKUP_URL);
        var backups = member.backups();
        shared.put(
                Settings.BACKUP_URL.key(),
                url.isEmpty()
                        ? "none"
                        : "hash %08x".formatted((int) Keyring.NONE.fingerprint(url)));
        shared.put(Settings.BACKUP_KEY_FILE.key(), backups == null ? "" : backups.keyHash());
        return shared;
    }

    /// The setup of the member's Raft node.
    public RaftSetup<LazyResult> raftSetup(KvStore replica, RaftSetup.Environment environment) {
        var setup =
                new RaftSetup<>(
                        config.node().id(),
                        GroupId.FIRST,
                        config.timing(),
                        config.replicationLimits(),
                        config.nodeLimits(),
                        config.protocolOptions(),
                        config.snapshots(),
                        config.cluster().bootstrap()
                                ? Membership.ofVoters(ClusterId.initialMembers(config))
                                : null,
                        environment,
                        replica);
        return config.get(Settings.CHECK_CONTRACTS) ? setup.checked() : setup;
    }
}
