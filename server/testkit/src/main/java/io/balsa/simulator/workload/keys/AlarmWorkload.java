package io.balsa.simulator.workload.keys;

import com.google.protobuf.ByteString;

import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.property.keys.NoSpaceIsEnforced;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.AlarmRequest;
import io.balsa.wire.etcd.AlarmRequest.AlarmAction;
import io.balsa.wire.etcd.AlarmType;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.v1.Reason;
import io.grpc.Status;

import java.util.List;

/// An operator who raises and clears the `NOSPACE` alarm, and in some runs fills a small quota and
/// frees the space again. The store accepts puts most of the time, for the other workloads' sake.
public final class AlarmWorkload implements Workload {
    private static final String PREFIX = "alarms/";

    /// Far more than the other workloads store. Some members allow a quarter more.
    private static final int QUOTA_BYTES = 24 << 10;

    private static final int VALUE_BYTES = 8 << 10;
    private static final int VALUES_MAX = 4;
    private static final long WRITABLE_MILLIS = 700;
    private static final long FULL_MILLIS = 150;
    private static final long RETRY_MILLIS = 100;

    private final WorkloadContext context;
    private final NoSpaceIsEnforced noSpace;
    private final SimulatedApiClient operator;
    private final KvClient keys;
    private final boolean hasSmallQuota;
    private boolean isFinishing;
    private boolean isBusy;

    public AlarmWorkload(WorkloadContext context) {
        this.context = context;
        this.noSpace = context.checking(new NoSpaceIsEnforced(context.world(), context.ledger()));
        this.operator = context.cluster().newClient("alarm operator");
        this.keys = new KvClient(context, operator);
        this.hasSmallQuota = context.oneIn(3);
        if (hasSmallQuota) {
            context.settings().overrides().put("limits.store_bytes_max", "" + QUOTA_BYTES);
        }
    }

    @Override
    public void start() {
        context.ledger().listen(_ -> recoverIfFull());
        scheduleRound();
    }

    private void scheduleRound() {
        operator.startAfter(context.drawNanos(WRITABLE_MILLIS), this::runRound);
    }

    private void runRound() {
        if (isFinishing) {
            return;
        }
        isBusy = true;
        if (hasSmallQuota && !context.oneIn(3)) {
            fill(0);
        } else {
            setAlarm(
                    true,
                    () -> put("probe", 1, this::recoverLater, this::recoverLater),
                    this::recover);
        }
    }

    private void fill(int values) {
        if (values == VALUES_MAX) {
            put("probe", 1, this::recoverLater, this::recoverLater);
        } else {
            put("value" + values, VALUE_BYTES, () -> fill(values + 1), this::recoverLater);
        }
    }

    private void recoverLater() {
        operator.startAfter(context.drawNanos(FULL_MILLIS), this::recover);
    }

    /// Frees the space and clears the alarm, until a put succeeds.
    private void recover() {
        Runnable retry = () -> operator.startAfter(context.drawNanos(RETRY_MILLIS), this::recover);
        Runnable probe = () -> put("probe", 1, this::onRecovered, retry);
        deleteAll(() -> compact(() -> setAlarm(false, probe, retry), retry), retry);
    }

    /// Deleted values count towards the quota until they are compacted. The probe cannot show that:
    /// it succeeds while a learner with a smaller quota still declines its promotion.
    private void compact(Runnable onSuccess, Runnable onFailure) {
        if (!hasSmallQuota) {
            onSuccess.run();
            return;
        }
        var request = CompactionRequest.newBuilder().setRevision(context.ledger().revision());
        context.call(
                operator,
                KVGrpc.getCompactMethod(),
                request.build(),
                (_, status) -> {
                    var isCompacted = status.isOk() || status.getCode() == Status.Code.OUT_OF_RANGE;
                    (isCompacted ? onSuccess : onFailure).run();
                });
    }

    private void onRecovered() {
        isBusy = false;
        scheduleRound();
        recoverIfFull();
    }

    /// A request that has timed out may fill the store or raise the alarm long after its round.
    private void recoverIfFull() {
        if (!isBusy && isFinishing && context.ledger().store().space().isFull()) {
            isBusy = true;
            operator.start(this::recover);
        }
    }

    private void setAlarm(boolean isRaised, Runnable onSuccess, Runnable onFailure) {
        var action = isRaised ? AlarmAction.ACTIVATE : AlarmAction.DEACTIVATE;
        var request = AlarmRequest.newBuilder().setAction(action).setAlarm(AlarmType.NOSPACE);
        var call = noSpace.begin();
        context.call(
                operator,
                MaintenanceGrpc.getAlarmMethod(),
                request.build(),
                (_, status) -> {
                    if (status.isOk()) {
                        call.onAlarmChanged(isRaised);
                    }
                    (status.isOk() ? onSuccess : onFailure).run();
                });
    }

    private void put(String name, int bytes, Runnable onSuccess, Runnable onFailure) {
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(PREFIX + name))
                        .setValue(ByteString.copyFromUtf8("x".repeat(bytes)));
        send(RequestOp.newBuilder().setRequestPut(put).build(), onSuccess, onFailure);
    }

    private void deleteAll(Runnable onSuccess, Runnable onFailure) {
        var delete =
                DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(PREFIX))
                        .setRangeEnd(ByteString.copyFromUtf8(PREFIX + "~"));
        send(RequestOp.newBuilder().setRequestDeleteRange(delete).build(), onSuccess, onFailure);
    }

    private void send(RequestOp request, Runnable onSuccess, Runnable onFailure) {
        var call = noSpace.begin();
        keys.send(
                context.anyAddress(),
                request,
                outcome -> {
                    if (outcome instanceof KvClient.Failure(var detail)
                            && detail != null
                            && detail.getReason().equals(Reason.STORE_FULL.name())) {
                        call.onStoreFull();
                    }
                    (outcome instanceof KvClient.Success ? onSuccess : onFailure).run();
                });
    }

    @Override
    public void finish() {
        isFinishing = true;
        if (!isBusy) {
            isBusy = true;
            operator.start(this::recover);
        }
    }

    @Override
    public List<String> pending() {
        return isBusy ? List.of("a put after the alarm is cleared") : List.of();
    }
}
