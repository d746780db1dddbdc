package io.balsa.simulator;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.stream.Stream;

/// Reduces a failing plan to a smaller one that violates the same property.
///
/// It removes faults, workloads and clients for as long as the violation remains, faults in halves
/// first (Zeller and Hildebrandt, "Simplifying and Isolating Failure-Inducing Input", 2002). Any
/// removal shifts the timing of the whole run, so each candidate gets several timings. The result
/// depends only on the failing plan.
public final class Shrinker {
    private static final int TIMINGS = 6;
    private static final int RUNS_MAX = 600;

    private final String property;
    private SeedReport smallest;
    private int runs;

    private Shrinker(SeedReport failure) {
        this.smallest = failure;
        this.property = requireNonNull(failure.violation(), "a run that has failed").property();
    }

    /// The smallest plan that was found, with its story.
    public static SeedReport shrink(SeedReport failure) {
        var shrinker = new Shrinker(failure);
        while (candidates(shrinker.smallest).anyMatch(shrinker::stillFails)) {
            // The candidate is the smallest plan now.
        }
        return ServerSimulation.narrate(shrinker.smallest.plan());
    }

    private boolean stillFails(Plan candidate) {
        for (var timing = 0; timing < TIMINGS && runs < RUNS_MAX; timing++, runs++) {
            var report =
                    ServerSimulation.run(
                            candidate.withSeed(candidate.seed() + timing * 1_000_003L));
            var violation = report.violation();
            if (violation != null && violation.property().equals(property)) {
                smallest = report;
                runs++;
                return true;
            }
        }
        return false;
    }

    /// Plans that are smaller than that of `failure`, the most promising first.
    private static Stream<Plan> candidates(SeedReport failure) {
        var plan = failure.plan();
        var candidates = new ArrayList<Plan>();
        var early =
                plan.incidents().stream()
                        .filter(each -> each.atNanos() <= failure.endNanos())
                        .toList();
        if (early.size() < plan.incidents().size()) {
            candidates.add(plan.withIncidents(early));
        }
        plan.workloads().keySet().forEach(kind -> candidates.add(plan.withClients(kind, 0)));
        for (var size = early.size(); size > 0; size /= 2) {
            for (var from = 0; from < early.size(); from += size) {
                var rest = new ArrayList<>(early);
                rest.subList(from, Math.min(from + size, rest.size())).clear();
                candidates.add(plan.withIncidents(rest));
            }
        }
        if (plan.members() > 3) {
            candidates.add(plan.withMembers(3));
        }
        plan.workloads()
                .forEach((kind, clients) -> {
                    if (clients > 1) {
                        candidates.add(plan.withClients(kind, clients - 1));
                    }
                });
        return candidates.stream();
    }
}
