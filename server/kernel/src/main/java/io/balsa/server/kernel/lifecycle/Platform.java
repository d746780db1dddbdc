package io.balsa.server.kernel.lifecycle;

import io.balsa.base.Disk;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.data.StoredLog;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.peer.Identity;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.membership.Address;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// What a member runs on. Only the supervisor's steps call it, and they may block.
public interface Platform {
    /// Whom the data directory belongs to; null if it is empty.
    @Nullable Identity owner() throws Exception;

    /// Parses the configuration.
    Intent intent(@Nullable Identity owner) throws Exception;

    /// Locks the data directory, and assigns it to `owner` if it is empty.
    ///
    /// @throws IOException if it belongs to another
    Storage open(Identity owner) throws Exception;

    /// Durably assigns the open directory to another cluster.
    void moveTo(long cluster) throws IOException;

    /// Durably marks the open directory, so that builds below this cluster version refuse it.
    void raiseVersion(int version) throws IOException;

    /// Fills the empty directory from the configured backup.
    void restore(Identity owner) throws Exception;

    /// Deletes the member's data, and then the directory is empty.
    void discard() throws IOException;

    /// The names of the timelines at `backup.url`; none if it is not set.
    ///
    /// @throws IOException if it cannot be read now
    List<String> backupTimelines() throws Exception;

    /// Cryptographically secure, unless it is simulated.
    RandomGenerator random();

    PeerNetwork network() throws Exception;

    /// Lets [Supervisor#serve] respond on the peer port until [#start] or [#stop].
    void listen() throws Exception;

    /// Tells clients the [Supervisor#reasonForWaiting] until [#start] or [#stop].
    default void explainWaiting() throws Exception {}

    /// Starts the member with its ports. It owns the log and the snapshots from here on.
    ///
    /// @param initialMembers empty unless it bootstraps their cluster
    Kernel start(Identity identity, SortedMap<MemberId, Address> initialMembers, OpenData stores)
            throws Exception;

    /// Shuts the member down if it runs, and releases the directory and the ports.
    CompletableFuture<?> stop();

    /// The content of an open data directory.
    ///
    /// @param recovery for the [RecoveryFiles]
    record Storage(StoredLog log, Disk snapshots, Disk revisions, Disk recovery) {}
}
