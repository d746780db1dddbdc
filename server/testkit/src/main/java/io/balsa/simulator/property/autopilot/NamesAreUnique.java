package io.balsa.simulator.property.autopilot;

import io.balsa.simulator.property.Property;

import java.util.HashSet;

/// No two members that have started have the same name.
public record NamesAreUnique(AutomaticChanges history) implements Property {
    @Override
    public void check() {
        for (var change : history.changes()) {
            var names = new HashSet<String>();
            for (var member : change.after().members()) {
                var start = history.startOf(member);
                if (start != null && !names.add(start.machine().config().name())) {
                    history.cluster()
                            .world()
                            .fail(
                                    getClass(),
                                    "%s shares its name with another of %s"
                                            .formatted(start.machine(), change.after()));
                }
            }
        }
    }
}
