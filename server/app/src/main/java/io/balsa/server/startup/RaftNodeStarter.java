package io.balsa.server.startup;

import static java.util.Objects.requireNonNull;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.model.LazyResult;
import io.balsa.raft.core.Membership;
import io.balsa.raft.node.GroupId;
import io.balsa.raft.node.RaftNode;
import io.balsa.raft.node.RaftSetup;
import io.balsa.raft.node.metrics.Observer;
import io.balsa.raft.node.runtime.OpenResources;
import io.balsa.raft.node.runtime.ThreadRuntime;
import io.balsa.raft.transport.socket.SocketTransport;
import io.balsa.server.config.ServerConfig;

import org.jspecify.annotations.Nullable;

import java.io.UncheckedIOException;
import java.util.SplittableRandom;

/// Starts the Raft node with its disks and its transport.
public final class RaftNodeStarter {
    private final ServerConfig config;
    private final OpenResources parts;
    private final Observer observer;

    public RaftNodeStarter(ServerConfig config, OpenResources parts, Observer observer) {
        this.config = config;
        this.parts = parts;
        this.observer = observer;
    }

    public RaftNode<LazyResult> start(
            KvStore store, StorageOpener.Disks disks, SocketTransport transport)
            throws StartException {
        try {
            var setup = setup(store, disks, transport);
            var node = RaftNode.start(config.raft().checksContracts() ? setup.checked() : setup);
            parts.release(disks.log());
            parts.release(disks.snapshots());
            parts.release(disks.claim());
            return parts.add(node);
        } catch (UncheckedIOException failure) {
            throw StartExceptions.data(
                    config.node().dataDirectory(), requireNonNull(failure.getCause()));
        }
    }

    private RaftSetup<LazyResult> setup(
            KvStore store, StorageOpener.Disks disks, SocketTransport transport) {
        var id = config.node().id();
        var raft = config.raft();
        var environment =
                new RaftSetup.Environment(
                        transport.runtime(new ThreadRuntime("member-" + id)),
                        disks.log(),
                        disks.snapshots(),
                        transport,
                        new SplittableRandom(),
                        observer);
        return new RaftSetup<>(
                id,
                GroupId.FIRST,
                raft.timing(),
                raft.limits(),
                config.limits()
                        .member()
                        .withCommandBytesMax(MessageSizeLimits.commandBytesMax(config)),
                raft.options(),
                config.snapshots(),
                bootstrap(),
                environment,
                store);
    }

    private @Nullable Membership bootstrap() {
        return config.cluster().bootstrap()
                ? Membership.ofVoters(ClusterId.initialMembers(config))
                : null;
    }
}
