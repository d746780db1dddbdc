package io.balsa.simulator.property.recovery;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.simulator.property.Property;
import io.balsa.simulator.property.recovery.Disaster.Harm;

import java.util.TreeSet;
import java.util.regex.Pattern;

/// If a quorum keeps its ballots and log ends, and each needed record is intact on a reachable
/// member, the cluster heals. Otherwise each member that does not serve names the command.
public record HealsOrNamesTheCommand(Disaster disaster) implements Property {
    private static final Pattern COMMAND =
            Pattern.compile("balsa |etcdctl |force_new|data directory|Overwrite or delete");
    private static final long TIMEOUT_NANOS = SECONDS.toNanos(30);
    private static final long STEP_NANOS = MILLISECONDS.toNanos(500);

    @Override
    public void check() {
        var world = disaster.cluster().world();
        var deadline = world.now() + TIMEOUT_NANOS;
        for (var violation = violation(); !violation.isEmpty(); violation = violation()) {
            if (world.now() > deadline) {
                world.fail(getClass(), violation);
            }
            world.runFor(STEP_NANOS);
        }
        world.count(
                disaster.isCurable() ? "recovery: the cluster heals" : "recovery: it cannot heal");
    }

    private String violation() {
        var needed = new TreeSet<>(disaster.values());
        // An older copy cannot be told from a member that lags, so the latest writes may be gone.
        var mayLose = disaster.harms().containsValue(Harm.OLDER_COPY);
        if (!mayLose) {
            needed.addAll(disaster.latestValues());
        }
        for (var member : disaster.cluster().members()) {
            var keys = disaster.keysAt(member, true);
            var advice = Disaster.advice(member);
            var mustServe =
                    disaster.isCurable()
                            && requireNonNull(disaster.harms().get(member)).keepsPromises()
                            && !(mayLose && advice.contains("writes are lost"));
            if (mustServe && (keys == null || !keys.containsAll(needed))) {
                return "%s has not healed: %s"
                        .formatted(member, keys == null ? advice : "it lacks keys");
            } else if (keys == null && !COMMAND.matcher(advice).find()) {
                return "%s does not serve, and names no command: %s".formatted(member, advice);
            }
        }
        return "";
    }
}
