package io.balsa.simulator.workload.storage;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.workload.UnaryCall;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.simulator.workload.backup.Download;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;

import java.util.List;

/// Runs beside the workloads of every plan, to challenge the storage engine.
///
/// The others write too little to keep the cleaning busy, so in some runs a client overwrites hot
/// keys among cold ones, and compacts. It also reads all keys and a backup at a member that has bit
/// rot, and at a single member whose disk is unreadable.
public final class StorageWorkload implements Workload {
    private static final int HOT_KEYS = 2;
    private static final int COLD_KEYS = 8;
    private static final int VALUE_BYTES_MAX = 600;
    private static final long PAUSE_MILLIS = 100;
    private static final long READABLE_NANOS = MILLISECONDS.toNanos(700);
    private static final long UNREADABLE_NANOS = MILLISECONDS.toNanos(100);
    private static final long ISOLATED_NANOS = MILLISECONDS.toNanos(2_000);
    private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);

    private final WorkloadContext context;
    private final SimulatedApiClient client;
    private int puts;
    private boolean isCompacting = true;
    private boolean isFinishing;

    public StorageWorkload(WorkloadContext context) {
        this.context = context;
        this.client = context.cluster().newClient("writer of files");
        context.faults().onBitRot(this::onBitRot);
    }

    @Override
    public void start() {
        var isSingle = context.settings().size() == 1;
        if (context.oneIn(4) || isSingle) {
            scheduleRequest();
        }
        if (isSingle) {
            // Cleaning would replace the files that are marked as damaged.
            isCompacting = context.oneIn(2);
            client.startAfter(READABLE_NANOS, this::readWhileUnreadable);
        }
    }

    private void scheduleRequest() {
        client.startAfter(context.drawNanos(PAUSE_MILLIS), this::request);
    }

    private void request() {
        if (isFinishing) {
            return;
        }
        if (isCompacting && context.oneIn(6)) {
            var revision = Math.max(1, context.ledger().revision() - context.random().nextInt(4));
            var compaction = CompactionRequest.newBuilder().setRevision(revision).build();
            context.call(client, KVGrpc.getCompactMethod(), compaction, (_, _) -> {});
        } else {
            context.call(client, KVGrpc.getPutMethod(), put(), (_, _) -> {});
        }
        scheduleRequest();
    }

    /// A put that keeps the value makes the apply thread read the disk.
    private PutRequest put() {
        var key = context.random().nextInt(context.oneIn(4) ? HOT_KEYS + COLD_KEYS : HOT_KEYS);
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("storage/" + key))
                        .setPrevKv(context.oneIn(2));
        if (context.oneIn(5)) {
            return put.setIgnoreValue(true).build();
        }
        var padding = ".".repeat(context.random().nextInt(VALUE_BYTES_MAX));
        return put.setValue(ByteString.copyFromUtf8("v" + ++puts + padding)).build();
    }

    /// Some damage is left for the scrub to find, and some cannot be repaired for a while.
    private void onBitRot(SimulatedServer member) {
        if (context.oneIn(3)) {
            context.faults().isolate(member, ISOLATED_NANOS);
        }
        if (!context.oneIn(3)) {
            readEverything(member);
        }
    }

    /// No other member could replace a file that stayed marked as damaged afterwards.
    private void readWhileUnreadable() {
        if (isFinishing) {
            return;
        }
        var member = context.any(context.cluster().members());
        context.faults().failReads(member, UNREADABLE_NANOS);
        readEverything(member);
        readEverything(member);
        client.startAfter(READABLE_NANOS, this::readWhileUnreadable);
    }

    private void readEverything(SimulatedServer member) {
        var range =
                RangeRequest.newBuilder()
                        .setKey(ALL_KEYS)
                        .setRangeEnd(ALL_KEYS)
                        .setSerializable(true)
                        .build();
        var call =
                new UnaryCall(client, member.address(), context.asRoot(), UnaryCall.TIMEOUT_NANOS);
        client.start(() -> call.send(KVGrpc.getRangeMethod(), range, (_, _) -> {}));
        client.start(() -> new Download(context, client, member.address(), _ -> {}).start());
    }

    @Override
    public void finish() {
        isFinishing = true;
    }

    @Override
    public List<String> pending() {
        return List.of();
    }
}
