package io.balsa.client.admin;

import io.balsa.client.BalsaClient;
import io.balsa.client.Endpoint;
import io.balsa.client.call.CallContext;
import io.balsa.client.call.CallRequest;
import io.balsa.client.call.CallRequest.RetryPolicy;
import io.balsa.client.call.CallRequest.Target;
import io.balsa.client.call.Clients;
import io.balsa.wire.etcd.AlarmRequest;
import io.balsa.wire.etcd.AlarmRequest.AlarmAction;
import io.balsa.wire.etcd.AlarmResponse;
import io.balsa.wire.etcd.AlarmType;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.MemberListRequest;
import io.balsa.wire.etcd.StatusRequest;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Member status, member list and alarms through etcd's API, for both Balsa and etcd. Thread-safe.
/// [AsyncAdmin] reports more and can change the cluster, but works only with Balsa.
public final class AsyncMaintenance {
    private final CallContext callContext;
    private final Duration time;

    /// The same as [BalsaClient#asyncMaintenance].
    public static AsyncMaintenance of(BalsaClient client) {
        var context = Clients.contextOf(client);
        return new AsyncMaintenance(context, context.options().timeout());
    }

    private AsyncMaintenance(CallContext callContext, Duration time) {
        this.callContext = callContext;
        this.time = time;
    }

    /// A copy with a different timeout per call.
    public AsyncMaintenance withTimeout(Duration timeout) {
        return new AsyncMaintenance(callContext, timeout);
    }

    /// A member's version, store size and leader. Not retried: if the member is down, this fails
    /// immediately.
    public CompletableFuture<EtcdStatus> status(Endpoint member) {
        return callContext
                .call(
                        new CallRequest<>(
                                MaintenanceGrpc.getStatusMethod(),
                                StatusRequest.getDefaultInstance(),
                                new Target.One(member),
                                RetryPolicy.NEVER),
                        time)
                .thenApply(AdminMessages::etcdStatus);
    }

    /// All members of the cluster, with their addresses.
    public CompletableFuture<List<EtcdMember>> members() {
        var request = MemberListRequest.newBuilder().setLinearizable(true).build();
        return callContext
                .call(
                        CallRequest.anyMember(
                                ClusterGrpc.getMemberListMethod(), request, RetryPolicy.READ),
                        time)
                .thenApply(response ->
                        response.getMembersList().stream().map(AdminMessages::etcdMember).toList());
    }

    /// The ID of the cluster, as in the header of each response.
    public CompletableFuture<Long> clusterId() {
        var request = MemberListRequest.getDefaultInstance();
        return callContext
                .call(
                        CallRequest.anyMember(
                                ClusterGrpc.getMemberListMethod(), request, RetryPolicy.READ),
                        time)
                .thenApply(response -> response.getHeader().getClusterId());
    }

    /// The raised alarms.
    public CompletableFuture<List<Alarm>> alarms() {
        return alarm(AlarmRequest.newBuilder().setAction(AlarmAction.GET), RetryPolicy.READ)
                .thenApply(response ->
                        response.getAlarmsList().stream()
                                .map(alarm ->
                                        new Alarm(alarm.getMemberID(), alarm.getAlarm().name()))
                                .toList());
    }

    /// Disarms an alarm. One whose cause persists stays raised, or is raised again.
    public CompletableFuture<Void> disarm(Alarm alarm) {
        var request =
                AlarmRequest.newBuilder()
                        .setAction(AlarmAction.DEACTIVATE)
                        .setMemberID(alarm.member())
                        .setAlarm(AlarmType.valueOf(alarm.type()));
        return alarm(request, RetryPolicy.IDEMPOTENT).thenAccept(response -> {});
    }

    private CompletableFuture<AlarmResponse> alarm(
            AlarmRequest.Builder request, RetryPolicy policy) {
        return callContext.call(
                CallRequest.anyMember(MaintenanceGrpc.getAlarmMethod(), request.build(), policy),
                time);
    }
}
