package io.balsa.verification.space;

import io.balsa.base.Disk;
import io.balsa.raft.RaftState;
import io.balsa.raft.spi.DiskSpace;
import io.balsa.raft.testkit.world.SimulatedDisk;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/// A cluster of the server. Its client compacts the history, as Kubernetes does.
final class ServerDeployment implements Deployment {
    private static final int PUTS_PER_COMPACTION = 5;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final VirtualMembers members;
    private final List<SimulatedServer> servers;
    private final List<StoreClient> clients;
    private int puts;

    ServerDeployment(VirtualMembers members) {
        this.members = members;
        servers = members.three(Map.of("internal.file_bytes", Integer.toString(FILE_BYTES)));
        clients = servers.stream().map(server -> new StoreClient(members, server)).toList();
    }

    @Override
    public SimulatedDisk disk(int process) {
        return servers.get(process).disk();
    }

    @Override
    public Disk log(int process) {
        return disk(process);
    }

    @Override
    public Disk snapshots(int process) {
        return disk(process);
    }

    @Override
    public boolean holds(int process, int key, int valueBytes) {
        return clients.get(process).get("key-" + key, 0).length() == valueBytes;
    }

    @Override
    public void snapshot(int process) {
        var _ = servers.get(process).running().kernel().node().trigger().snapshot();
    }

    @Override
    public DiskSpace space(int process) {
        return servers.get(process).running().kernel().node().diskSpace();
    }

    @Override
    public List<RaftState> states(int process) {
        return servers.get(process).isUp() ? List.of(servers.get(process).state()) : List.of();
    }

    @Override
    public void stop(int process) {
        servers.get(process).crash();
    }

    @Override
    public void start(int process) {
        servers.get(process).start();
    }

    @Override
    public void put(int key, int valueBytes) {
        var revision = call(client -> client.put("key-" + key, "x".repeat(valueBytes)));
        if (++puts % PUTS_PER_COMPACTION == 0) {
            compact(revision);
        }
    }

    @Override
    public void deleteAll() {
        compact(call(StoreClient::deleteAll));
    }

    private void compact(long revision) {
        call(client -> {
            client.compact(revision);
            return revision;
        });
    }

    /// Retries while the cluster has `NOSPACE`, or no leader.
    private long call(ToLongFunction<StoreClient> request) {
        var client = clients.get(servers.getFirst().isUp() ? 0 : 1);
        var deadline = members.now().plus(TIMEOUT);
        while (true) {
            try {
                return request.applyAsLong(client);
            } catch (StatusRuntimeException failure) {
                var code = failure.getStatus().getCode();
                if ((code != Status.Code.RESOURCE_EXHAUSTED && code != Status.Code.UNAVAILABLE)
                        || members.now().compareTo(deadline) > 0) {
                    throw failure;
                }
                advance(Duration.ofMillis(100));
            }
        }
    }

    @Override
    public void advance(Duration duration) {
        members.advance(duration);
    }
}
