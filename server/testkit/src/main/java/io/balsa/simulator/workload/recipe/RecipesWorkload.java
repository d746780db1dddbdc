package io.balsa.simulator.workload.recipe;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.simulator.property.recipe.RecipeKind;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Applications that contend for a lock, and share a counter, a barrier, settings and a service
/// registry. In the end, each must get a turn, complete all its waits, and see the latest settings
/// and exactly the healthy services.
public final class RecipesWorkload implements Workload {
    /// A run uses one of these, so that all its applications contend with each other.
    private static final List<List<RecipeKind>> RIVALS =
            List.of(
                    List.of(RecipeKind.LOCK, RecipeKind.SEVERAL_LOCKS),
                    List.of(RecipeKind.LEADERSHIP),
                    List.of(RecipeKind.WRITE_LOCK, RecipeKind.READ_LOCK),
                    List.of(RecipeKind.PERMIT));

    private final WorkloadContext context;
    private final SharedLocks locks;
    private final SharedKeys keys;
    private final List<Application> applications = new ArrayList<>();
    private boolean isFinishing;

    public RecipesWorkload(WorkloadContext context) {
        this.context = context;
        this.locks = new SharedLocks(context, context.any(RIVALS));
        this.keys = new SharedKeys(context);
        context.ledger().listen(commit -> commit.changes().forEach(this::provoke));
    }

    @Override
    public void start() {
        var count =
                Math.max(
                        context.clients(),
                        locks.kinds().contains(RecipeKind.PERMIT) ? RecipeKind.PERMITS + 1 : 2);
        for (var number = 1; number <= count; number++) {
            applications.add(new Application(context, "application " + number, locks, keys));
        }
        applications.forEach(Application::start);
        if (context.oneIn(2)) {
            locks.nestOtherNames();
        }
        if (context.oneIn(5)) {
            new LateRegistration(context).start();
        }
    }

    /// Random timing rarely hits the instant at which a change is committed, but neither its writer
    /// nor most members know that yet.
    private void provoke(KeyChange change) {
        if (isFinishing) {
            return;
        }
        if (change.key().equals(Bytes.of(SharedKeys.COUNTER)) && context.oneIn(4)) {
            context.world().time().after(0, context.any(applications)::breakConnections);
        } else if (change.key().equals(Bytes.of(SharedKeys.BARRIER)) && !change.isDelete()) {
            context.any(applications).user().passBarrierSoon();
        }
    }

    @Override
    public void finish() {
        isFinishing = true;
        applications.forEach(Application::finish);
    }

    @Override
    public List<String> pending() {
        var healthy =
                applications.stream()
                        .flatMap(each -> each.user().offered())
                        .collect(Collectors.toSet());
        return applications.stream().flatMap(each -> each.pending(healthy)).toList();
    }
}
