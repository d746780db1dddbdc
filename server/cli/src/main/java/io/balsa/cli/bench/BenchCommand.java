package io.balsa.cli.bench;

import com.google.protobuf.ByteString;

import io.balsa.cli.bench.ClosedLoop.Load;
import io.balsa.cli.member.ConnectionOptions;
import io.balsa.cli.member.MemberChannel;
import io.balsa.cli.terminal.Arguments;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.Terminal;
import io.balsa.client.Endpoint;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.MethodDescriptor;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.node.ObjectNode;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/// `balsa bench put|get`.
@Command(
        name = "bench",
        description = {
            "Benchmarks put or get against Balsa, or any server with etcd's v3 KV service.",
            "Closed loop: each client waits for its response before sending the next request."
        })
public final class BenchCommand implements Callable<Integer> {
    /// These limit memory, and are far more than one generator can handle.
    private static final int CLIENTS_MAX = 1_000_000;

    private static final int CONNECTIONS_MAX = 1_024;
    private static final int VALUE_BYTES_MAX = 64 << 20;
    private static final long NO_LIMIT = Long.MAX_VALUE;

    enum Operation {
        PUT,
        GET
    }

    /// What a read guarantees.
    enum Consistency {
        LINEARIZABLE,
        SERIALIZABLE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(paramLabel = "put|get", description = "The operation to measure.")
    private Operation operation = Operation.PUT;

    @Option(
            names = {"-c", "--clients"},
            defaultValue = "64",
            description = "Total number of concurrent requests (default: ${DEFAULT-VALUE}).")
    private int clients;

    @Option(
            names = "--connections",
            description = "Connections, spread over the endpoints (default: one per endpoint).")
    private int connections;

    @Option(
            names = {"-d", "--duration"},
            defaultValue = "10s",
            converter = DurationConverter.class,
            description = "Length of the measurement, such as 500ms, 10s, 2m (default: 10s).")
    private Duration duration = Duration.ZERO;

    @Option(
            names = {"-n", "--requests"},
            description = "Stop after this many requests.")
    private @Nullable Long requests;

    @Option(
            names = "--warmup",
            defaultValue = "2s",
            converter = DurationConverter.class,
            description = "Warm-up time before the measurement (default: 2s; 0s for none).")
    private Duration warmup = Duration.ZERO;

    @Option(
            names = "--timeout",
            defaultValue = "5s",
            converter = DurationConverter.class,
            description = "Timeout of each request (default: 5s).")
    private Duration timeout = Duration.ZERO;

    @Option(
            names = "--keys",
            defaultValue = "10000",
            description = "Number of distinct keys (default: ${DEFAULT-VALUE}).")
    private long keys;

    @Option(
            names = "--key-bytes",
            defaultValue = "16",
            description = "Key size in bytes (default: ${DEFAULT-VALUE}).")
    private int keyBytes;

    @Option(
            names = "--value-bytes",
            defaultValue = "256",
            description = "Value size in bytes (default: ${DEFAULT-VALUE}).")
    private int valueBytes;

    @Option(
            names = "--consistency",
            defaultValue = "linearizable",
            description = "For get: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
    private Consistency consistency = Consistency.LINEARIZABLE;

    @Option(
            names = "--no-fill",
            description = "For get: read existing keys, instead of writing all keys first.")
    private boolean noFill;

    @Option(
            names = "--progress",
            description = "Show progress even if the output is not a terminal.")
    private boolean progress;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();

    @Mixin private OutputOption output = new OutputOption();

    @Override
    public Integer call() throws InterruptedException {
        Arguments.within("--clients", clients, 1, CLIENTS_MAX);
        Arguments.within("--connections", connections, 0, CONNECTIONS_MAX);
        Arguments.within("--value-bytes", valueBytes, 0, VALUE_BYTES_MAX);
        Arguments.atLeastOne("--requests", requests);
        var space = new KeySpace(keyBytes, keys);
        var settings = connection.settings();
        var endpoints = settings.endpoints();
        var members =
                IntStream.range(0, connections == 0 ? endpoints.size() : connections)
                        .mapToObj(i -> endpoints.get(i % endpoints.size()))
                        .map(each ->
                                new MemberChannel(
                                        each, settings.security(), settings.login(), null))
                        .toList();
        try {
            var load =
                    new Load(
                            members.stream().map(MemberChannel::channel).toList(),
                            clients,
                            timeout);
            var result = run(load, space, endpoints);
            output.print(result.addTo(plan(members.size())), result.text(members.size()));
            return result.responses() > 0 ? ExitCode.OK : ExitCode.FAILED;
        } finally {
            members.forEach(MemberChannel::close);
        }
    }

    private BenchResult run(Load load, KeySpace space, List<Endpoint> endpoints)
            throws InterruptedException {
        // Random, so that it is incompressible; seeded, so that runs are comparable.
        var bytes = new byte[valueBytes];
        new Random(1).nextBytes(bytes);
        var value = ByteString.copyFrom(bytes);
        LongFunction<PutRequest> put =
                key -> PutRequest.newBuilder().setKey(space.key(key)).setValue(value).build();
        if (operation == Operation.PUT) {
            return measure(
                    load,
                    KVGrpc.getPutMethod(),
                    ticket -> put.apply(space.spread(ticket)),
                    endpoints);
        }
        if (!noFill) {
            var fill = new ClosedLoop<>(load, KVGrpc.getPutMethod(), put);
            requireSuccess(phase("fill ", fill, NO_LIMIT, keys), endpoints);
        }
        var get =
                RangeRequest.newBuilder()
                        .setSerializable(consistency == Consistency.SERIALIZABLE)
                        .build();
        return measure(
                load,
                KVGrpc.getRangeMethod(),
                ticket -> get.toBuilder().setKey(space.key(space.spread(ticket))).build(),
                endpoints);
    }

    private <Q, A> BenchResult measure(
            Load load,
            MethodDescriptor<Q, A> method,
            LongFunction<Q> request,
            List<Endpoint> endpoints)
            throws InterruptedException {
        if (warmup.isPositive()) {
            var loop = new ClosedLoop<>(load, method, request);
            requireSuccess(phase("warm-up ", loop, warmup.toNanos(), NO_LIMIT), endpoints);
        }
        var loop = new ClosedLoop<>(load, method, request);
        return requests == null
                ? phase("", loop, duration.toNanos(), NO_LIMIT)
                : phase("", loop, NO_LIMIT, requests);
    }

    /// Runs a loop, with its progress in place on a terminal, and otherwise line by line.
    private BenchResult phase(String name, ClosedLoop<?, ?> loop, long nanosMax, long requestsMax)
            throws InterruptedException {
        var bar = output.progress();
        var isShown = progress || Terminal.isErrorInteractive();
        var result =
                loop.run(nanosMax, requestsMax, isShown ? line -> bar.show(name + line) : _ -> {});
        bar.clear();
        return result;
    }

    private static void requireSuccess(BenchResult result, List<Endpoint> endpoints) {
        if (result.responses() == 0 && !result.failures().isEmpty()) {
            throw CommandLineFailure.unreachable(
                    "no request to %s succeeded (%s). Are the members running?"
                            .formatted(endpoints, result.failureText()));
        }
    }

    /// The options, to be stored with the result.
    private ObjectNode plan(int connectionCount) {
        var json = OutputJson.object().put("operation", operation.name().toLowerCase(Locale.ROOT));
        json.put("clients", clients).put("connections", connectionCount);
        json.put("keys", keys).put("key_bytes", keyBytes);
        return operation == Operation.PUT
                ? json.put("value_bytes", valueBytes)
                : json.put("consistency", consistency.toString());
    }
}
