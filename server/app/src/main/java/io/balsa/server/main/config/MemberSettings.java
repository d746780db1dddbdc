package io.balsa.server.main.config;

import io.balsa.kv.store.model.KvLimits;
import io.balsa.kv.store.model.Quota;
import io.balsa.server.kernel.auth.RootPassword;
import io.balsa.server.kernel.auth.UserTokens.TokenSettings;
import io.balsa.server.kernel.space.CompactionPolicy.Retention;
import io.balsa.server.kernel.watch.WatchHub.WatchLimits;

import org.jspecify.annotations.Nullable;

/// What an operator decides about the services of one member. Members of a cluster may differ.
///
/// @param requests the size limits of requests
/// @param quota applies while this member is the leader; its `bytes` are 0 to fit the disk
/// @param scrubIntervalNanos how often the revision files are verified; `Long.MAX_VALUE` for never
/// @param transferNanos how long a shutdown waits for a leadership transfer; 0 for no transfer
public record MemberSettings(
        KvLimits requests,
        WatchLimits watches,
        Retention history,
        Quota quota,
        long scrubIntervalNanos,
        Access access,
        long transferNanos) {
    /// How clients are authenticated, and who may do what before there are users.
    ///
    /// @param rootPassword null if clients manage authentication
    /// @param adminCertificates whether a client certificate makes its owner an administrator
    /// @param commonNameIsUser whether the common name of a client certificate is a user name
    /// @param requiresClientCertificates whether the client port rejects clients without one
    /// @param authenticatesPeers whether the peer port requires a trusted certificate or the secret
    /// @param allowsSelfJoin whether a new member may add itself through the peer port
    /// @param isJoining whether this member must join a cluster, and never bootstrap one
    /// @param peerContactNanos the longest time that running peers need to connect to this member
    public record Access(
            TokenSettings tokens,
            RootPassword.@Nullable Secret rootPassword,
            int bcryptCost,
            boolean adminCertificates,
            boolean commonNameIsUser,
            boolean requiresClientCertificates,
            boolean authenticatesPeers,
            boolean allowsSelfJoin,
            boolean isJoining,
            long peerContactNanos) {}
}
