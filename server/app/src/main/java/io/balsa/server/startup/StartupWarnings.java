package io.balsa.server.startup;

import io.balsa.raft.core.Membership;
import io.balsa.raft.node.RaftNode;
import io.balsa.raft.node.RaftState;
import io.balsa.server.config.ServerConfig;
import io.balsa.server.service.membership.Address;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Warns the operator, after the start, about problems of the configuration.
public final class StartupWarnings {
    private static final Logger LOG = LoggerFactory.getLogger(StartupWarnings.class);

    /// A cluster may be created long after its members were started.
    private static final Duration PATIENCE = Duration.ofDays(365);

    private static final String OPEN_PEERS =
            "IN THE CLEAR: everybody who reaches %s can pretend to be a member and change all data."
                    + " Set peer_tls.cert_file, peer_tls.key_file and peer_tls.trusted_ca_file, or"
                    + " at least cluster.secret_file, or listen at 127.0.0.1 (node.listen_addr)";

    private static final String READABLE_PEERS =
            "IN THE CLEAR: everybody on the way between members and %s can read all data, and"
                    + " change it. The shared secret only stops those who cannot read or change"
                    + " this traffic. Set peer_tls.cert_file, peer_tls.key_file and"
                    + " peer_tls.trusted_ca_file";

    private StartupWarnings() {}

    public static void give(ServerConfig config, RaftNode<?> node) {
        plaintext(config).forEach(LOG::warn);
        var idle = config.storage().idleKeys();
        if (!idle.isEmpty()) {
            LOG.info(
                    "without effect until there is a storage engine that keeps data on disk: {}",
                    String.join(", ", idle));
        }
        if (node.state().membership().isEmpty() && config.cluster().peers().isEmpty()) {
            LOG.info(
                    "this member belongs to no cluster yet: add it to one, or set "
                            + "cluster.bootstrap = true to create one");
        }
        var move = move(config, node.state().membership());
        if (move != null) {
            LOG.warn("{}", move);
        }
        var _ =
                node.await()
                        .until("its cluster", StartupWarnings::knowsItsCluster, PATIENCE)
                        .thenAccept(state -> compare(config, state));
    }

    private static boolean knowsItsCluster(RaftState state) {
        return state.leader() != null
                && !state.committed().membership().isEmpty()
                && state.committed().equals(state.effective());
    }

    private static void compare(ServerConfig config, RaftState state) {
        var contradiction = contradiction(config, state.membership());
        if (contradiction != null) {
            LOG.warn("{}", contradiction);
        }
    }

    /// One warning for each port that other machines can reach without TLS.
    static List<String> plaintext(ServerConfig config) {
        var warnings = new ArrayList<String>();
        var security = config.security();
        var clients =
                config.http().addresses().stream().filter(StartupWarnings::isReachable).findFirst();
        if (security.clients() == null && clients.isPresent()) {
            warnings.add(
                    ("IN THE CLEAR: everybody who reaches %s can read and change all data, and"
                                    + " everybody on the way can listen. Set tls.cert_file and"
                                    + " tls.key_file, or listen at 127.0.0.1 (http.listen_addr)")
                            .formatted(clients.get()));
        }
        var peers = config.node().listen();
        if (security.peers() == null && isReachable(peers)) {
            warnings.add(
                    (security.secret() == null ? OPEN_PEERS : READABLE_PEERS).formatted(peers));
        }
        return warnings;
    }

    private static boolean isReachable(Address listen) {
        var address = listen.socketAddress().getAddress();
        return address == null || !address.isLoopbackAddress();
    }

    /// A warning if the configured list of members differs from the log, which decides; null if it
    /// agrees or is empty.
    static @Nullable String contradiction(ServerConfig config, Membership known) {
        var listed = ClusterId.firstMembers(config);
        var members = known.addresses();
        if (config.cluster().peers().isEmpty()
                || config.cluster().isJoining() // It lists the first members, for good.
                || listed.equals(members)) {
            return null;
        }
        return ("the configuration lists the members %s, but by the log of the cluster they are %s:"
                        + " the log counts, and changes by commands such as 'balsa cluster move',"
                        + " not by its members' configurations")
                .formatted(listed, members);
    }

    /// What an operator must do if this member is not at its address in the log; null if it is.
    static @Nullable String move(ServerConfig config, Membership known) {
        var self = config.node().id();
        var here = config.node().advertised();
        var there = known.addresses().get(self);
        if (there == null || here.port() == 0 || there.equals(here.toString())) {
            return null;
        }
        return ("by its log, the others look for this member at %s, but it is at %s: tell them with"
                        + " 'balsa cluster move %s=%s', unless they know")
                .formatted(there, here, self, here);
    }
}
