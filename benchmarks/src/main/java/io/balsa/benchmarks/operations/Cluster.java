package io.balsa.benchmarks.operations;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.ByteString;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientOptions.Login;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.StatusRequest;
import io.balsa.wire.etcd.TxnRequest;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/// A running cluster. It is used through a follower, as most of its clients do.
final class Cluster implements AutoCloseable {
    static final int VALUE_BYTES = 256;

    private static final int WRITERS = 32;

    private final String endpoint;
    private final Wire wire;
    private final Api untimed;
    private final SequencedMap<String, Api> apis = new LinkedHashMap<>();
    private int prefixes;

    /// @param endpoints those of its members, as `host:port`
    Cluster(List<String> endpoints) {
        endpoint =
                endpoints.stream()
                        .filter(member -> !leads(member))
                        .findFirst()
                        .orElse(endpoints.getFirst());
        wire = new GrpcWire(endpoint);
        untimed = new WireApi(wire);
        apis.put("gRPC", new WireApi(new GrpcWire(endpoint)));
        apis.put("JSON", new WireApi(new JsonWire(endpoint)));
        apis.put("Java client", new ClientApi(endpoint));
    }

    private static boolean leads(String member) {
        try (var wire = new GrpcWire(member)) {
            var status =
                    wire.call(
                            MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
            return status.getLeader() == status.getHeader().getMemberId();
        }
    }

    String endpoint() {
        return endpoint;
    }

    /// The interfaces, by their names.
    SequencedMap<String, Api> apis() {
        return apis;
    }

    /// For what prepares a timed operation.
    Api untimed() {
        return untimed;
    }

    /// A prefix without keys and without a history.
    String newPrefix() {
        return "benchmark/%06d/".formatted(prefixes++);
    }

    static String key(String prefix, int number) {
        return prefix + number;
    }

    /// Puts keys with random values, and returns the range of their revisions.
    ///
    /// @param lease 0 for none
    LongSummaryStatistics fill(String prefix, int keys, int keysPerRevision, long lease) {
        return IntStream.range(0, keys)
                .mapToObj(number -> key(prefix, number))
                .gather(Gatherers.windowFixed(keysPerRevision))
                .gather(Gatherers.mapConcurrent(WRITERS, some -> put(some, lease)))
                .mapToLong(Long::longValue)
                .summaryStatistics();
    }

    private long put(List<String> keys, long lease) {
        var transaction = TxnRequest.newBuilder();
        for (var key : keys) {
            var value = new byte[VALUE_BYTES];
            ThreadLocalRandom.current().nextBytes(value);
            transaction
                    .addSuccessBuilder()
                    .setRequestPut(
                            PutRequest.newBuilder()
                                    .setKey(copyFromUtf8(key))
                                    .setValue(ByteString.copyFrom(value))
                                    .setLease(lease));
        }
        return wire.call(KVGrpc.getTxnMethod(), transaction.build()).getHeader().getRevision();
    }

    /// From now on, nothing works but logins.
    void requireLogins(Login root) {
        try (var client = BalsaClient.of(endpoint)) {
            client.users().add(root);
            client.users().addRole(root.user());
            client.users().grantRole(root.user(), root.user());
            client.users().enable();
        }
    }

    @Override
    public void close() {
        untimed.close();
        apis.values().forEach(Api::close);
    }
}
