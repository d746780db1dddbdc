package io.balsa.simulator.property.recipe;

import io.balsa.client.Bytes;
import io.balsa.client.KeyValue;
import io.balsa.client.recipes.CachedPrefix;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.List;

/// A cache, and the settings that are read through one, equal the store at their revision.
public record CachesAreExact(World world, Ledger ledger) implements Property {
    public void onState(String prefix, CachedPrefix.State state) {
        var cached = List.copyOf(state.keyValues().values());
        var stored = stored(prefix, state.revision());
        if (!cached.equals(stored)) {
            world.fail(
                    getClass(),
                    "at revision %d, a cache has %s instead of %s"
                            .formatted(state.revision(), describe(cached), describe(stored)));
        }
    }

    /// An application has read a setting.
    ///
    /// @param value what the settings of `revision` say; empty if they lack the key
    public void onSetting(String key, long revision, String value) {
        var stored = stored(key, revision).stream().map(KeyValue::text).findAny().orElse("");
        if (!value.equals(stored)) {
            world.fail(
                    getClass(),
                    "at revision %d, %s is '%s' instead of '%s'"
                            .formatted(revision, key, value, stored));
        }
    }

    private static List<String> describe(List<KeyValue> keyValues) {
        return keyValues.stream()
                .map(each ->
                        "%s=%s of revision %d"
                                .formatted(each.name(), each.text(), each.modRevision()))
                .toList();
    }

    private List<KeyValue> stored(String prefix, long revision) {
        var keys = KeyRange.prefix(io.balsa.kv.store.model.Bytes.of(prefix));
        return ledger.keyValuesAt(revision).values().stream()
                .filter(each -> keys.contains(each.key()))
                .map(each ->
                        new KeyValue(
                                Bytes.copyOf(each.key().array()),
                                Bytes.copyOf(each.value().array()),
                                each.createRevision(),
                                each.modRevision(),
                                each.version(),
                                each.lease()))
                .toList();
    }
}
