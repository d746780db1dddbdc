package io.balsa.simulator.workload.keys;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedClient;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;

import java.util.List;

/// Puts keys.
public final class KeysWorkload implements Workload {
    private final WorkloadContext context;
    private boolean isFinishing;
    private int running;

    public KeysWorkload(WorkloadContext context) {
        this.context = context;
    }

    @Override
    public void start() {
        for (running = 0; running < context.clients(); running++) {
            next(context.cluster().newClient("writer " + (running + 1)));
        }
    }

    private void next(SimulatedClient client) {
        var isLast = isFinishing;
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("keys/" + context.random().nextInt(4)))
                        .build();
        context.call(
                client,
                KVGrpc.getPutMethod(),
                put,
                (_, status) -> {
                    context.world().count("puts " + status.getCode());
                    if (isLast && status.isOk()) {
                        running--;
                    } else {
                        client.startAfter(context.drawNanos(50), () -> next(client));
                    }
                });
    }

    @Override
    public void finish() {
        isFinishing = true;
    }

    @Override
    public List<String> pending() {
        return running == 0 ? List.of() : List.of("a put");
    }
}
