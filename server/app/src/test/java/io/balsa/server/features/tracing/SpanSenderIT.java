package io.balsa.server.features.tracing;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import com.sun.net.httpserver.HttpServer;

import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.server.features.tracing.Tracing.SpanSender;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;

class SpanSenderIT {
    private final Logger log = (Logger) LoggerFactory.getLogger(SpanSender.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final LibraryRecords libraryRecords = new LibraryRecords();
    private final java.util.logging.Logger libraries = java.util.logging.Logger.getLogger("");

    @BeforeEach
    void listen() {
        lines.start();
        log.setLevel(Level.INFO);
        log.addAppender(lines);
        libraries.addHandler(libraryRecords);
    }

    @AfterEach
    void listenNoMore() {
        log.detachAppender(lines);
        log.setLevel(null);
        libraries.removeHandler(libraryRecords);
    }

    @Test
    void saysOnceThatTheCollectorCannotBeReachedAndOnceThatItIsBack() throws Exception {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.one());
        var endpoint = URI.create("http://127.0.0.1:%d/v1/traces".formatted(address.getPort()));
        var otlp =
                OtlpHttpSpanExporter.builder()
                        .setEndpoint(endpoint.toString())
                        .setRetryPolicy(null) // It would wait for seconds between its attempts.
                        .build();
        var spans = SimpleSpanProcessor.create(new SpanSender(endpoint, otlp));
        try (var provider = SdkTracerProvider.builder().addSpanProcessor(spans).build()) {
            for (var i = 0; i < 3; i++) {
                send(provider);
            }
            var collector = HttpServer.create(address, 0);
            collector.createContext(
                    "/",
                    exchange -> {
                        exchange.getRequestBody().readAllBytes();
                        exchange.sendResponseHeaders(200, -1);
                        exchange.close();
                    });
            collector.start();
            send(provider);
            send(provider);
            collector.stop(0);
        }

        assertThat(lines.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly(
                        "the trace collector at %s cannot be reached: spans are dropped"
                                .formatted(endpoint),
                        "the trace collector at %s accepts spans again".formatted(endpoint));
        assertThat(libraryRecords.warnings).isEmpty();
    }

    private static void send(SdkTracerProvider provider) {
        provider.get("test").spanBuilder("a write").startSpan().end();
        provider.forceFlush().join(60, SECONDS);
    }

    /// What the libraries themselves log about exporting spans.
    private static final class LibraryRecords extends Handler {
        final Queue<String> warnings = new ConcurrentLinkedQueue<>();

        @Override
        public void publish(LogRecord record) {
            if (String.valueOf(record.getLoggerName()).startsWith("io.opentelemetry.exporter")) {
                warnings.add(record.getMessage());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
