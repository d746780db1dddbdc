package io.balsa.simulator.cluster;

import io.balsa.kv.store.KvStore;
import io.balsa.server.features.backup.ContinuousBackup;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.main.startup.ClientApis;
import io.balsa.server.main.startup.Wiring.WiredMember;
import io.balsa.simulator.world.SimulatedProcess;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A member from one start to the next stop or crash.
///
/// @param repairs what the start has quarantined, one sentence each
/// @param backups its continuous backup; null if it has none
public record Incarnation(
        SimulatedProcess process,
        WiredMember member,
        @Nullable ContinuousBackup backups,
        List<String> repairs) {
    public Kernel kernel() {
        return member.kernel();
    }

    /// Its copy of the store, which only checks may read.
    public KvStore replica() {
        return kernel().replica();
    }

    public ClientApis apis() {
        return member.apis();
    }

    /// What the member holds on behalf of clients, by name. All values are 0 once all clients have
    /// left.
    public SortedMap<String, Long> budgetsInUse() {
        var kernel = kernel();
        var budgets = new TreeMap<String, Long>();
        budgets.put("admission queues", (long) kernel.pipeline().admission().budgetsInUse());
        budgets.put("password queues", (long) kernel.login().passwords().budgetsInUse());
        budgets.put("requests in flight", (long) kernel.store().requestsInFlight());
        budgets.put("lock waiters", (long) kernel.locks().waiting());
        budgets.put("pins", (long) pinsOfReaders());
        budgets.put("watch streams", kernel.watches().statistics().streams());
        budgets.put("watches", kernel.watches().statistics().watches());
        budgets.put("backup downloads", kernel.snapshots().isDownloading() ? 1L : 0L);
        return budgets;
    }

    /// The open pins, without the one that the continuous backup always holds.
    public int pinsOfReaders() {
        return kernel().store().pins() - (backups != null && backups.holdsPin() ? 1 : 0);
    }
}
