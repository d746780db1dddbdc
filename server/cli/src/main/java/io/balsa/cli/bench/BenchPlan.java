package io.balsa.cli.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;

import io.balsa.cli.bench.Workload.Fill;
import io.balsa.cli.member.ConnectionSettings;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.Json;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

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

    /// A cluster to measure.
    record Target(
            String name,
            List<Endpoint> endpoints,
            ConnectionSecurity security,
            @Nullable Login login) {
        /// Reads `NAME=endpoint,endpoint,NAME=endpoint,…`: a word with `=` begins the next target.
        ///
        /// @param settings the certificates and the user for all targets
        /// @throws CommandLineFailure if the text is invalid; the message says why
        static List<Target> parseAll(String text, ConnectionSettings settings) {
            var targets = new ArrayList<Target>();
            for (var target : text.split(",(?=[^,]*=)", -1)) {
                var equals = target.indexOf('=');
                if (equals <= 0) {
                    throw CommandLineFailure.usage(
                            "'%s' should be NAME=endpoint,endpoint,NAME=endpoint,…"
                                    .formatted(text));
                }
                var own = settings.at("--interleave", target.substring(equals + 1));
                var name = target.substring(0, equals);
                targets.add(new Target(name, own.endpoints(), own.security(), settings.login()));
            }
            return targets;
        }
    }

    /// Fixed-length keys: `bench-` followed by a zero-padded number.
    ///
    /// @param keys the number of keys
    record KeySpace(int keyBytes, long keys) {
        private static final byte[] PREFIX = "bench-".getBytes(US_ASCII);

        /// From "The Art of Computer Programming", volume 2: consecutive multiples of it spread
        /// well.
        private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

        KeySpace {
            if (keys < 1) {
                throw CommandLineFailure.usage("--keys must be at least 1");
            }
            var bytesMin = PREFIX.length + Long.toString(keys - 1).length();
            if (keyBytes < bytesMin) {
                throw CommandLineFailure.usage(
                        "--key-bytes %d is too short for --keys %d: it takes at least %d"
                                .formatted(keyBytes, keys, bytesMin));
            }
        }

        /// The key with this number.
        ByteString key(long number) {
            var key = new byte[keyBytes];
            System.arraycopy(PREFIX, 0, key, 0, PREFIX.length);
            var rest = number;
            for (var i = keyBytes - 1; i >= PREFIX.length; i--) {
                key[i] = (byte) ('0' + rest % 10);
                rest /= 10;
            }
            return UnsafeByteOperations.unsafeWrap(key);
        }

        /// Maps a ticket to a key number, deterministically and uniformly.
        long spread(long ticket) {
            return Math.unsignedMultiplyHigh(mixed(ticket), keys);
        }

        private static long mixed(long ticket) {
            var z = ticket * GOLDEN_RATIO;
            z = (z ^ (z >>> 32)) * 0xD6E8FEB86659FD93L;
            return z ^ (z >>> 32);
        }
    }
}
