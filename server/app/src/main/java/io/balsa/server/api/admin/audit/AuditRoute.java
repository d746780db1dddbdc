package io.balsa.server.api.admin.audit;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.binding.Json;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;

import org.slf4j.LoggerFactory;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// `GET /audit`: the latest lines of this member's audit log, for users with the role `root`.
public record AuditRoute(RecentAuditLines recent) implements HttpApi.Route {

    @Override
    public Request<HttpResponse> request(HttpRequest request) {
        return Request.immediate(recent::newest).mapLarge(AuditRoute::response);
    }

    private static HttpResponse response(List<RecentAuditLines.Line> newest) {
        return Json.response(
                200,
                body -> {
                    body.put("enabled", RecentAuditLines.isOn());
                    var lines = body.putArray("lines");
                    for (var line : newest) {
                        lines.addObject().put("unix_ms", line.millis()).put("text", line.text());
                    }
                });
    }

    /// The latest lines of the audit log, in memory. There are none while the log is off
    /// (`logging.audit`). Several members in one process share them, as they share the log.
    public static final class RecentAuditLines implements AutoCloseable {
        /// Older lines are only in the log.
        static final int LINES_MAX = 1_000;

        private final Deque<Line> lines = new ArrayDeque<>();
        private Runnable detach = () -> {};

        /// @param text the user, source address, action and outcome
        record Line(long millis, String text) {}

        private RecentAuditLines() {}

        /// Starts recording lines. Records nothing without Logback.
        public static RecentAuditLines attached() {
            var recent = new RecentAuditLines();
            var log = LoggerFactory.getLogger("audit");
            // By name, because an application that embeds a member may not have Logback's classes.
            if (log.getClass().getName().equals("ch.qos.logback.classic.Logger")) {
                recent.detach = recent.new Appender().attachTo((Logger) log);
            }
            return recent;
        }

        private final class Appender extends AppenderBase<ILoggingEvent> {
            /// @return detaches it
            Runnable attachTo(Logger log) {
                setContext(log.getLoggerContext());
                start();
                log.addAppender(this);
                return () -> log.detachAppender(this);
            }

            @Override
            protected void append(ILoggingEvent event) {
                synchronized (lines) {
                    lines.addFirst(new Line(event.getTimeStamp(), event.getFormattedMessage()));
                    if (lines.size() > LINES_MAX) {
                        lines.removeLast();
                    }
                }
            }
        }

        /// The newest first.
        List<Line> newest() {
            synchronized (lines) {
                return List.copyOf(lines);
            }
        }

        /// Whether audit logging is enabled.
        static boolean isOn() {
            return LoggerFactory.getLogger("audit").isInfoEnabled();
        }

        @Override
        public void close() {
            detach.run();
        }
    }
}
