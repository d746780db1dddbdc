package io.balsa.simulator.workload.recipe;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.simulator.property.recipe.AddsCountOnce;
import io.balsa.simulator.property.recipe.BarriersHold;
import io.balsa.simulator.property.recipe.CachesAreExact;
import io.balsa.simulator.property.recipe.CachesMoveOn;
import io.balsa.simulator.property.recipe.CurrentViewsAreFresh;
import io.balsa.simulator.property.recipe.InstancesKeepTheirLease;
import io.balsa.simulator.workload.WorkloadContext;

/// The counter, the barrier, the settings and the services that applications share, and the
/// properties about them.
final class SharedKeys {
    static final String PREFIX = "recipes/shared/";
    static final String COUNTER = PREFIX + "counter";
    static final String BARRIER = PREFIX + "barrier";
    static final String SERVICES = PREFIX + "services";
    static final String SETTINGS = PREFIX + "settings/";
    static final String SETTING = "size";

    final AddsCountOnce addsCountOnce;
    final BarriersHold barriersHold;
    final CachesAreExact cachesAreExact;
    final CachesMoveOn cachesMoveOn;
    final CurrentViewsAreFresh currentViewsAreFresh;
    private String setting = "";

    SharedKeys(WorkloadContext context) {
        var world = context.world();
        this.addsCountOnce = context.checking(new AddsCountOnce(world));
        this.barriersHold = context.checking(new BarriersHold(world));
        this.cachesAreExact = context.checking(new CachesAreExact(world, context.ledger()));
        this.cachesMoveOn = context.checking(new CachesMoveOn(world));
        this.currentViewsAreFresh = context.checking(new CurrentViewsAreFresh(world));
        context.checking(new InstancesKeepTheirLease(world, context.ledger(), SERVICES));
        context.ledger().listen(commit -> commit.changes().forEach(this::onCommitted));
    }

    private void onCommitted(KeyChange change) {
        var value = change.keyValue().value();
        if (change.key().equals(Bytes.of(COUNTER))) {
            addsCountOnce.onCommitted(Long.parseLong(value.text()));
        } else if (change.key().equals(Bytes.of(BARRIER))) {
            barriersHold.onCommitted(change);
        } else if (change.key().equals(Bytes.of(SETTINGS + SETTING))) {
            setting = value.text();
        }
    }

    /// The latest value of the setting; empty before the first.
    String setting() {
        return setting;
    }
}
