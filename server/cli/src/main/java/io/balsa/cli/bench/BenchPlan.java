package io.balsa.cli.bench;

import com.fasterxml.jackson.databind.node.ObjectNode;

import io.balsa.cli.bench.Workload.Fill;
import io.balsa.cli.terminal.Json;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/// What to measure.
///
/// @param fill the keys to write first; null if none are needed
record BenchPlan(Workload<?, ?> workload, @Nullable Fill fill, Load load, Length length) {

    /// The same plan without filling.
    BenchPlan filled() {
        return new BenchPlan(workload, null, load, length);
    }

    /// This plan with at least `clients` clients.
    BenchPlan withAtLeast(int clients) {
        var more =
                new Load(
                        Math.max(clients, load.clients),
                        load.connections,
                        load.threads,
                        load.timeout);
        return new BenchPlan(workload, fill, more, length);
    }

    /// The plan, to be stored with the result.
    ObjectNode json() {
        var json = Json.object();
        json.put("clients", load.clients());
        json.put("connections", load.connections());
        json.put("threads", load.threads());
        switch (workload) {
            case Workload.Puts(var space, var value) -> {
                json.put("operation", "put");
                json.put("keys", space.keys());
                json.put("key_bytes", space.keyBytes());
                json.put("value_bytes", value.size());
            }
            case Workload.Fill _ -> json.put("operation", "fill");
            case Workload.Gets(var space, var serializable) -> {
                json.put("operation", "get");
                json.put("consistency", serializable ? "serializable" : "linearizable");
                json.put("keys", space.keys());
                json.put("key_bytes", space.keyBytes());
            }
        }
        return json;
    }

    /// How much load to generate.
    ///
    /// @param clients total number of requests in flight
    /// @param connections number of connections that they share
    /// @param threads number of event loops in the load generator
    /// @param timeout time after which a request counts as failed
    record Load(int clients, int connections, int threads, Duration timeout) {}

    /// How long to measure.
    ///
    /// @param warmup time before the measurement
    /// @param duration of the measurement, unless `requests` ends it earlier
    /// @param requests how many to measure
    record Length(Duration warmup, Duration duration, long requests) {}
}
