package io.balsa.benchmarks.operations;

import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// One operation at one size.
///
/// @param setUp is called once for each cluster. Each call of its result prepares one run, and
///   returns the part that is timed
record Workload(String name, Function<Cluster, Supplier<Consumer<Api>>> setUp) {
    /// An operation that can be repeated on the same data.
    static Workload repeating(String name, Function<Cluster, Consumer<Api>> setUp) {
        return new Workload(
                name,
                cluster -> {
                    var operation = setUp.apply(cluster);
                    return () -> operation;
                });
    }

    /// An operation that uses its data up.
    static Workload consuming(String name, Function<Cluster, Consumer<Api>> prepare) {
        return new Workload(name, cluster -> () -> prepare.apply(cluster));
    }
}
