package io.balsa.server.kernel.lease;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.command.Command.RenewLeases;
import io.balsa.kv.store.model.KvResult.LeaseResult;
import io.balsa.kv.store.model.Problem;
import io.balsa.raft.Consistency;
import io.balsa.raft.model.EntryId;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.server.kernel.store.StoreResult;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Batches lease renewals: all that arrive within a few milliseconds share one read and one log
/// entry.
///
/// A renewal is therefore as durable as a write, and known to every member. The entry names no
/// principals. The linearizable read before it checks their permissions, and keeps nonexistent
/// leases out of the log.
final class LeaseRenewalBatcher {
    /// Renewals are not urgent, and an entry costs more than one more lease in it.
    private static final long GATHER_NANOS = MILLISECONDS.toNanos(10);

    private static final int BATCH_LEASES = 5_000;

    private final ReplicatedStore store;
    private final Scheduler tasks;

    // Guarded by this.
    private List<Renewal> gathered = new ArrayList<>();
    private int gatheredLeases;

    private record Renewal(
            Principal principal, List<Long> ids, CompletableFuture<StoreResult> result) {}

    /// The result of the read.
    ///
    /// @param problems one per renewal in the batch
    /// @param existing the leases to renew
    private record Checked(long revision, List<Optional<Problem>> problems, List<Long> existing) {}

    LeaseRenewalBatcher(ReplicatedStore store, Scheduler tasks) {
        this.store = store;
        this.tasks = tasks;
    }

    /// Completes with a [LeaseResult] for these leases.
    CompletableFuture<StoreResult> renew(Principal principal, List<Long> ids) {
        var renewal = new Renewal(principal, ids, new CompletableFuture<>());
        boolean isFirst;
        List<Renewal> full;
        synchronized (this) {
            isFirst = gathered.isEmpty();
            gathered.add(renewal);
            gatheredLeases += ids.size();
            full = gatheredLeases >= BATCH_LEASES ? take() : List.of();
        }
        if (!full.isEmpty()) {
            send(full);
        } else if (isFirst) {
            tasks.schedule(() -> send(take()), GATHER_NANOS);
        }
        return renewal.result;
    }

    private synchronized List<Renewal> take() {
        var taken = gathered;
        gathered = new ArrayList<>();
        gatheredLeases = 0;
        return taken;
    }

    private void send(List<Renewal> batch) {
        if (batch.isEmpty()) {
            return;
        }
        var _ =
                store.queryAsCluster(replica -> check(replica, batch), Consistency.LINEARIZABLE)
                        .thenCompose(checked ->
                                record(checked)
                                        .thenAcceptAsync(
                                                response -> respond(batch, checked, response),
                                                tasks))
                        .whenComplete((_, failure) -> {
                            if (failure != null) {
                                batch.forEach(
                                        renewal -> renewal.result.completeExceptionally(failure));
                            }
                        });
    }

    private static Checked check(KvStore replica, List<Renewal> batch) {
        var authorization = replica.authorization();
        var problems = new ArrayList<Optional<Problem>>(batch.size());
        var existing = new LinkedHashSet<Long>();
        for (var renewal : batch) {
            var problem =
                    renewal.ids.stream()
                            .flatMap(id ->
                                    Stream.ofNullable(
                                            authorization.checkLeaseChange(renewal.principal, id)))
                            .findFirst();
            problems.add(problem);
            if (problem.isEmpty()) {
                renewal.ids.stream().filter(id -> replica.lease(id) != null).forEach(existing::add);
            }
        }
        return new Checked(replica.revision(), problems, List.copyOf(existing));
    }

    private CompletableFuture<StoreResult> record(Checked checked) {
        if (checked.existing.isEmpty()) {
            var now = new EntryId(store.state().term(), 0);
            return completedFuture(
                    new StoreResult(now, new LeaseResult(checked.revision, List.of())));
        }
        return store.executeAsCluster(new RenewLeases(checked.existing));
    }

    private static void respond(List<Renewal> batch, Checked checked, StoreResult response) {
        var renewed = (LeaseResult) response.result();
        var ttlMillis = new HashMap<Long, Long>();
        for (var i = 0; i < checked.existing.size(); i++) {
            ttlMillis.put(checked.existing.get(i), renewed.ttlMillis().get(i));
        }
        for (var i = 0; i < batch.size(); i++) {
            var renewal = batch.get(i);
            var problem = checked.problems.get(i);
            if (problem.isPresent()) {
                renewal.result.completeExceptionally(RequestFailure.of(problem.get()));
            } else {
                var own = renewal.ids.stream().map(id -> ttlMillis.getOrDefault(id, 0L)).toList();
                renewal.result.complete(
                        new StoreResult(response.at(), new LeaseResult(renewed.revision(), own)));
            }
        }
    }
}
