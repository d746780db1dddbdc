package io.balsa.server.telemetry.metrics;

import static io.balsa.server.telemetry.metrics.PrometheusValues.counter;
import static io.balsa.server.telemetry.metrics.PrometheusValues.point;
import static io.balsa.server.telemetry.metrics.PrometheusValues.times;

import io.balsa.server.net.CallCounts;
import io.balsa.server.net.LargeUnaryMethods;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

import java.util.Locale;

/// Metrics of client gRPC calls, with the names and labels of Go servers such as etcd.
record GrpcMetrics(CallCounts calls) implements MultiCollector {
    @Override
    public MetricSnapshots collect() {
        var started = CounterSnapshot.builder().name("grpc_server_started");
        var handled = CounterSnapshot.builder().name("grpc_server_handled");
        var times = HistogramSnapshot.builder().name("grpc_server_handling_seconds");
        for (var method : calls.methods()) {
            var type = LargeUnaryMethods.type(method.descriptor());
            var labels =
                    Labels.of(
                            "grpc_method",
                            "" + method.descriptor().getBareMethodName(),
                            "grpc_service",
                            "" + method.descriptor().getServiceName(),
                            "grpc_type",
                            name(type));
            started.dataPoint(point(method.started(), labels));
            for (var code : Status.Code.values()) {
                var ended = method.ended(code);
                if (ended > 0 || code == Status.Code.OK) {
                    handled.dataPoint(point(ended, labels.add("grpc_code", name(code))));
                }
            }
            if (type == MethodType.UNARY) {
                times.dataPoint(times(method.times(), labels));
            }
        }
        return MetricSnapshots.of(
                started.build(),
                handled.build(),
                times.build(),
                counter("etcd_network_client_grpc_received_bytes", calls.receivedBytes()),
                counter("etcd_network_client_grpc_sent_bytes", calls.sentBytes()));
    }

    /// The label values of go-grpc-prometheus.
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
            default -> {
                var name = new StringBuilder();
                for (var word : code.name().split("_", -1)) {
                    name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
                }
                yield name.toString();
            }
        };
    }
}
