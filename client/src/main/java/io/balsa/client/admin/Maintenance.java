package io.balsa.client.admin;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.call.BlockingCalls;

import java.time.Duration;
import java.util.List;

/// The blocking form of [AsyncMaintenance]. Thread-safe. Every method throws a [CallFailure] if the
/// call fails or times out.
public final class Maintenance {
    private final AsyncMaintenance maintenance;

    /// Makes the calls of an [AsyncMaintenance], with its timeout, and waits for their results.
    public Maintenance(AsyncMaintenance maintenance) {
        this.maintenance = maintenance;
    }

    /// A copy with a different timeout per call.
    public Maintenance withTimeout(Duration timeout) {
        return new Maintenance(maintenance.withTimeout(timeout));
    }

    /// See [AsyncMaintenance#status].
    public EtcdStatus status(Endpoint member) {
        return BlockingCalls.read(maintenance.status(member));
    }

    /// See [AsyncMaintenance#members].
    public List<EtcdMember> members() {
        return BlockingCalls.read(maintenance.members());
    }

    /// See [AsyncMaintenance#clusterId].
    public long clusterId() {
        return BlockingCalls.read(maintenance.clusterId());
    }

    /// See [AsyncMaintenance#alarms].
    public List<Alarm> alarms() {
        return BlockingCalls.read(maintenance.alarms());
    }

    /// See [AsyncMaintenance#disarm].
    public void disarm(Alarm alarm) {
        BlockingCalls.change(maintenance.disarm(alarm));
    }
}
