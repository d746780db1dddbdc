package io.balsa.cli.debug;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.Endpoint;
import io.balsa.wire.v1.MemberStatus;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/// What was collected from one address.
///
/// @param status null if nothing responded
/// @param problem why files are missing; empty if none is
record MemberReport(
        String address, @Nullable MemberStatus status, Map<String, byte[]> files, String problem) {
    private static final String NOT_CAUGHT_UP =
            " (until a member has caught up after its start, it accepts only the admin token and"
                    + " root's certificate)";

    static MemberReport missing(String address, String problem) {
        return new MemberReport(address, null, Map.of(), problem);
    }

    /// Only the member's status, and its view of the cluster's health.
    static MemberReport of(String address, MemberProbe.Options options) {
        try (var probe = new MemberProbe(Endpoint.parse(address), options)) {
            var status = probe.status();
            var files = Map.of("status.json", json(status), "health.json", json(probe.health()));
            return new MemberReport(address, status, files, "");
        } catch (StatusRuntimeException failure) {
            return missing(address, MemberProbe.reason(failure));
        } catch (CommandLineFailure
                | IllegalArgumentException
                | InvalidProtocolBufferException failure) {
            return missing(address, String.valueOf(failure.getMessage()));
        }
    }

    private static byte[] json(Message message) throws InvalidProtocolBufferException {
        var printer = JsonFormat.printer().alwaysPrintFieldsWithNoPresence();
        return (printer.print(message) + "\n").getBytes(UTF_8);
    }

    /// This report with the member's diagnostics, or else with what any client may read.
    MemberReport completed(MemberProbe.Options options, Duration profile)
            throws InterruptedException {
        if (status == null) {
            return this;
        }
        var all = new TreeMap<>(files);
        try (var probe = new MemberProbe(Endpoint.parse(address), options)) {
            try {
                probe.collect(profile)
                        .getFilesMap()
                        .forEach((name, bytes) -> all.put(safe(name), bytes.toByteArray()));
                var error = all.getOrDefault("profile-error.txt", new byte[0]);
                return new MemberReport(address, status, all, new String(error, UTF_8).strip());
            } catch (StatusRuntimeException failure) {
                probe.publicMetrics().ifPresent(metrics -> all.put("metrics.txt", metrics));
                var hint = isUndecided(failure) && !status.getReady() ? NOT_CAUGHT_UP : "";
                return new MemberReport(address, status, all, MemberProbe.reason(failure) + hint);
            }
        } catch (CommandLineFailure unresolved) {
            return new MemberReport(address, status, all, String.valueOf(unresolved.getMessage()));
        }
    }

    private static boolean isUndecided(StatusRuntimeException failure) {
        var code = failure.getStatus().getCode();
        return code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED;
    }

    /// Whether the member has sent more than what any client may read.
    boolean hasDiagnostics() {
        return files.containsKey("metrics-recent.csv");
    }

    /// The member's name and id; empty if they are unknown.
    String member() {
        if (status == null) {
            return "";
        }
        var self = status.getSelf();
        var usual = "member-" + self.getId();
        return self.getName().isEmpty() || self.getName().equals(usual)
                ? usual
                : safe(usual + "-" + self.getName());
    }

    /// A member must not choose where its files are extracted.
    private static String safe(String name) {
        return name.replaceAll("[^\\w.-]|^\\.", "_");
    }
}
