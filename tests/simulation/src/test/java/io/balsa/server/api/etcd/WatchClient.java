package io.balsa.server.api.etcd;

import io.balsa.server.StreamReader;
import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.WatchCancelRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchProgressRequest;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;

import java.util.ArrayList;
import java.util.List;

/// A client's watch stream, which reads only on demand.
public final class WatchClient extends StreamReader<WatchRequest, WatchResponse> {
    private WatchClient(VirtualMembers members) {
        super(members);
    }

    public static WatchClient open(VirtualMembers members, SimulatedServer member) {
        return open(members, WatchGrpc.newStub(members.channel(member)));
    }

    /// @param stub may add headers
    static WatchClient open(VirtualMembers members, WatchGrpc.WatchStub stub) {
        var client = new WatchClient(members);
        var _ = stub.watch(client);
        return client;
    }

    /// Creates a watch, and returns the response.
    public WatchResponse create(WatchCreateRequest.Builder request) {
        send(WatchRequest.newBuilder().setCreateRequest(request).build());
        return next();
    }

    void cancel(long id) {
        var cancel = WatchCancelRequest.newBuilder().setWatchId(id);
        send(WatchRequest.newBuilder().setCancelRequest(cancel).build());
    }

    void requestProgress() {
        var progress = WatchProgressRequest.getDefaultInstance();
        send(WatchRequest.newBuilder().setProgressRequest(progress).build());
    }

    /// The next events, as many as `count`, or a few more that came with them.
    public List<Event> events(int count) {
        var events = new ArrayList<Event>();
        while (events.size() < count) {
            events.addAll(next().getEventsList());
        }
        return events;
    }
}
