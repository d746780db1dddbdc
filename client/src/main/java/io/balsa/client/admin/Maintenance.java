package io.balsa.client.admin;

import io.balsa.client.CallFailure;
import io.balsa.client.Endpoint;
import io.balsa.client.call.BlockingCalls;
import io.balsa.wire.etcd.Member;
import io.balsa.wire.etcd.StatusResponse;

import java.time.Duration;
import java.util.List;

/// Like [AsyncMaintenance], but every method waits for the answer, and throws a [CallFailure] if
/// there is none in time.
public final class Maintenance {
    private final AsyncMaintenance maintenance;

    /// For the client, which has one: see [io.balsa.client.BalsaClient#maintenance].
    public Maintenance(AsyncMaintenance maintenance) {
        this.maintenance = maintenance;
    }

    /// A copy with another deadline for each call.
    public Maintenance withTimeout(Duration deadline) {
        return new Maintenance(maintenance.withTimeout(deadline));
    }

    /// See [AsyncMaintenance#status].
    public StatusResponse status(Endpoint member) {
        return BlockingCalls.read(maintenance.status(member));
    }

    /// See [AsyncMaintenance#members].
    public List<Member> members() {
        return BlockingCalls.read(maintenance.members());
    }
}
