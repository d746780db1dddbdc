package io.balsa.server.api.metrics;

import static com.google.common.base.CaseFormat.UPPER_CAMEL;
import static com.google.common.base.CaseFormat.UPPER_UNDERSCORE;

import static io.balsa.server.api.metrics.Exposition.USUAL_BUCKETS;
import static io.balsa.server.api.metrics.Exposition.doubling;

import io.balsa.server.api.metrics.Exposition.Distribution;
import io.balsa.server.api.metrics.Exposition.Histograms;
import io.balsa.server.api.metrics.Exposition.Labels;
import io.balsa.server.port.grpc.CallCounts;
import io.balsa.server.port.grpc.CallCounts.Method;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;

/// The gRPC calls of clients: under the names of Go's gRPC middleware, and under etcd's own names
/// for the duration of certain requests.
record CallMetrics(CallCounts calls, boolean isExtensive) {
    private static final List<BigDecimal> HANDLING =
            Exposition.buckets("0.005 0.01 0.025 0.05 0.1 0.25 0.5 1 2.5 5 10");

    /// The services whose unary calls are requests to the store.
    private static final Set<String> STORE_SERVICES =
            Set.of(KVGrpc.SERVICE_NAME, LeaseGrpc.SERVICE_NAME, AuthGrpc.SERVICE_NAME);

    void write(Exposition out) {
        writeCounters(out);
        writeHandled(out);
        if (isExtensive) {
            var times = out.histogram("grpc_server_handling_seconds", HANDLING, "Call latency.");
            for (var method : calls.methods()) {
                times.set(labels(method), times(method, true).plus(times(method, false)));
            }
        }
        writeClients(out);
        writeRequests(out);
        writeMaintenance(out);
        writeFailedPromotions(out);
    }

    private void writeCounters(Exposition out) {
        var methods = calls.methods();
        var started = out.counter("grpc_server_started_total", "Calls started.");
        methods.forEach(method -> started.set(labels(method), method.started()));
        var received = out.counter("grpc_server_msg_received_total", "Messages received.");
        methods.forEach(method -> received.set(labels(method), method.messagesReceived()));
        var sent = out.counter("grpc_server_msg_sent_total", "Messages sent.");
        methods.forEach(method -> sent.set(labels(method), method.messagesSent()));
    }

    /// Every series exists from the start, so that the first error shows as an increase.
    private void writeHandled(Exposition out) {
        var methods = calls.methods();
        var handled = out.counter("grpc_server_handled_total", "Calls completed.");
        for (var code : Status.Code.values()) {
            var ofCode = Labels.of("grpc_code", name(code));
            methods.forEach(method -> handled.set(labels(ofCode, method), method.ended(code)));
        }
    }

    private void writeClients(Exposition out) {
        out.counter("etcd_network_client_grpc_received_bytes_total", "Bytes from gRPC clients.")
                .set(calls.receivedBytes());
        out.counter("etcd_network_client_grpc_sent_bytes_total", "Bytes sent to gRPC clients.")
                .set(calls.sentBytes());
        var requests = out.counter("etcd_server_client_requests_total", "Calls by client version.");
        for (var count : calls.clientVersions().counts()) {
            var labels = Labels.of("client_api_version", count.version());
            requests.set(labels.and("type", count.isUnary() ? "unary" : "stream"), count.calls());
        }
    }

    private void writeRequests(Exposition out) {
        var requests =
                out.histogram(
                        "etcd_server_request_duration_seconds", USUAL_BUCKETS, "Request latency.");
        for (var method : calls.methods()) {
            var service = "" + method.descriptor().getServiceName();
            if (method.type() == MethodType.UNARY && STORE_SERVICES.contains(service)) {
                writeByOutcome(
                        requests, method, Labels.of("type", requestType(method.descriptor())));
            }
        }
        var ranges =
                out.histogram(
                        "etcd_server_range_duration_seconds",
                        doubling("0.0001", 20),
                        "Latency of range requests.");
        calls.method(KVGrpc.getRangeMethod())
                .ifPresent(range -> writeByOutcome(ranges, range, Labels.NONE));
    }

    private static void writeByOutcome(Histograms family, Method method, Labels labels) {
        for (var succeeded : List.of(true, false)) {
            var times = times(method, succeeded);
            if (times.count() > 0) {
                family.set(labels.and("success", succeeded), times);
            }
        }
    }

    /// etcd names a request after its field in the log entry: `AuthUserAdd` for `UserAdd`.
    private static String requestType(MethodDescriptor<?, ?> method) {
        var name = "" + method.getBareMethodName();
        if (name.startsWith("User") || name.startsWith("Role")) {
            return "Auth" + name;
        }
        return name.equals("Compact") ? "Compaction" : name;
    }

    private void writeMaintenance(Exposition out) {
        var hashes = doubling("0.01", 15);
        out.histogram("etcd_mvcc_hash_duration_seconds", hashes, "Hash requests.")
                .set(successes(MaintenanceGrpc.getHashMethod()));
        out.histogram("etcd_mvcc_hash_rev_duration_seconds", hashes, "HashKV requests.")
                .set(successes(MaintenanceGrpc.getHashKVMethod()));
        out.histogram(
                        "etcd_disk_backend_snapshot_duration_seconds",
                        doubling("0.01", 17),
                        "Downloads of snapshots by clients.")
                .set(successes(MaintenanceGrpc.getSnapshotMethod()));
        out.histogram(
                        "etcd_disk_backend_defrag_duration_seconds",
                        doubling("0.1", 13),
                        "Defragment requests.")
                .set(successes(MaintenanceGrpc.getDefragmentMethod()));
    }

    private void writeFailedPromotions(Exposition out) {
        var failures = out.counter("etcd_server_learner_promote_failures", "Failed promotions.");
        var promote = calls.method(ClusterGrpc.getMemberPromoteMethod());
        for (var code : Status.Code.values()) {
            var count = promote.isEmpty() ? 0 : promote.get().ended(code);
            if (code != Status.Code.OK && count > 0) {
                failures.set(Labels.of("Reason", name(code)), count);
            }
        }
    }

    private Distribution successes(MethodDescriptor<?, ?> descriptor) {
        return calls.method(descriptor)
                .map(method -> times(method, true))
                .orElse(Distribution.EMPTY);
    }

    private static Distribution times(Method method, boolean succeeded) {
        return method.times(succeeded).map(Distribution::seconds).orElse(Distribution.EMPTY);
    }

    private static Labels labels(Method method) {
        return labels(Labels.NONE, method);
    }

    private static Labels labels(Labels first, Method method) {
        return first.and("grpc_method", "" + method.descriptor().getBareMethodName())
                .and("grpc_service", "" + method.descriptor().getServiceName())
                .and("grpc_type", name(method.type()));
    }

    private static String name(MethodType type) {
        return switch (type) {
            case CLIENT_STREAMING -> "client_stream";
            case SERVER_STREAMING -> "server_stream";
            case BIDI_STREAMING -> "bidi_stream";
            default -> "unary";
        };
    }

    /// `InvalidArgument` for `INVALID_ARGUMENT`.
    private static String name(Status.Code code) {
        return switch (code) {
            case OK -> "OK";
            case CANCELLED -> "Canceled";
            default -> UPPER_UNDERSCORE.to(UPPER_CAMEL, code.name());
        };
    }
}
