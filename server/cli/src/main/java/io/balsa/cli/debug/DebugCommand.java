package io.balsa.cli.debug;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;
import static java.time.ZoneOffset.UTC;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.member.CommandLineClient;
import io.balsa.cli.member.ConnectionSettings;
import io.balsa.cli.member.FailureAdvice;
import io.balsa.cli.member.MemberChannel;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.DurationConverter;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.Table;
import io.balsa.client.AdminToken;
import io.balsa.client.ClientOptions;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.client.call.GrpcFailures;
import io.balsa.server.features.debug.DebugRequests;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealthRequest;
import io.balsa.wire.v1.CollectRequest;
import io.balsa.wire.v1.CollectResponse;
import io.balsa.wire.v1.CollectWithPasswordRequest;
import io.balsa.wire.v1.DebugServiceGrpc;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.MemberStatus;
import io.balsa.wire.v1.StatusRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// `balsa debug`.
@Command(
        name = "debug",
        description = {
            "Collects diagnostics from all members into one archive, for a bug report.",
            "It has their status, settings, recent log and metrics, threads and a profile,",
            "but no secrets and no values. Needs the role root, but no quorum.",
            "Exits with 0 if at least one member has sent its diagnostics."
        })
public final class DebugCommand implements Callable<Integer> {
    @Mixin private ClientCommandOptions options = new ClientCommandOptions();

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "The ZIP archive to write (default: balsa-debug-TIME.zip).")
    private @Nullable Path file;

    @Option(
            names = "--profile",
            defaultValue = "5s",
            converter = DurationConverter.class,
            paramLabel = "DURATION",
            description = "Duration of the profile, up to 1m; 0s for none (default: 5s).")
    private Duration profile = Duration.ZERO;

    @Override
    public Integer call() throws InterruptedException, ExecutionException {
        if (profile.compareTo(DebugRequests.PROFILE_MAX) > 0) {
            throw CommandLineFailure.usage("--profile must be at most 1m");
        }
        var connection = options.connection();
        var calls =
                new MemberProbe.Options(
                        connection.security(),
                        connection.adminToken(),
                        connection.login(),
                        options.timeout());
        var time = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(UTC);
        var name = "balsa-debug-" + time.format(Instant.now());
        var archive = file == null ? Path.of(name + ".zip") : file;
        checkIsFile(archive);
        try {
            // Created first, so that a wrong path fails early. Only its owner can read it.
            var unfinished =
                    Files.createTempFile(archive.toAbsolutePath().getParent(), ".", ".tmp");
            unfinished.toFile().deleteOnExit();
            var reports =
                    concurrently(discover(calls), each -> () -> each.completed(calls, profile));
            write(unfinished, name, reports);
            Files.move(unfinished, archive, StandardCopyOption.ATOMIC_MOVE);
            return print(archive, reports);
        } catch (IOException failure) {
            throw CommandLineFailure.failed(
                    "cannot write %s: %s".formatted(archive, failure), failure);
        }
    }

    /// The archive replaces what is there, which must not be a device such as `/dev/stdout`.
    private static void checkIsFile(Path archive) {
        if (Files.exists(archive, NOFOLLOW_LINKS)
                && !Files.isRegularFile(archive, NOFOLLOW_LINKS)) {
            throw CommandLineFailure.usage("--file %s is not a regular file".formatted(archive));
        }
        var directory = archive.toAbsolutePath().getParent();
        if (directory != null && !Files.isDirectory(directory)) {
            throw CommandLineFailure.usage("the directory %s does not exist".formatted(directory));
        }
    }

    /// The status of the endpoints, and of the other members that these know; one for each member.
    private List<MemberReport> discover(MemberProbe.Options calls)
            throws InterruptedException, ExecutionException {
        var given = options.connection().endpoints().stream().map(Endpoint::toString).distinct();
        var reports =
                concurrently(given.toList(), address -> () -> MemberReport.of(address, calls));
        if (reports.stream().allMatch(report -> report.status() == null)) {
            throw FailureAdvice.noResponse(
                    reports.stream().map(each -> each.address() + ": " + each.problem()).toList());
        }
        reports.addAll(concurrently(others(reports), other -> () -> status(other, calls)));
        var seen = new HashSet<String>();
        return reports.stream()
                .filter(each -> seen.add(each.status() == null ? each.address() : each.member()))
                .toList();
    }

    private static List<MemberAddress> others(List<MemberReport> reports) {
        var others = new TreeMap<Long, MemberAddress>();
        var statuses = reports.stream().flatMap(each -> Stream.ofNullable(each.status())).toList();
        for (var status : statuses) {
            for (var member : status.getMembership().getMembersList()) {
                others.merge(
                        member.getAddress().getId(),
                        member.getAddress(),
                        (known, next) -> known.getClientAddress().isEmpty() ? next : known);
            }
        }
        statuses.forEach(status -> others.remove(status.getSelf().getId()));
        var tried = reports.stream().map(MemberReport::address).toList();
        return others.values().stream()
                .filter(other -> !tried.contains(other.getClientAddress()))
                .limit(ClientOptions.ENDPOINTS_MAX)
                .toList();
    }

    private static MemberReport status(MemberAddress member, MemberProbe.Options calls) {
        return member.getClientAddress().isEmpty()
                ? MemberReport.missing(
                        "member " + member.getId(), "its address is unknown: add it to --endpoints")
                : MemberReport.of(member.getClientAddress(), calls);
    }

    private static <T> List<MemberReport> concurrently(
            List<T> inputs, Function<T, Callable<MemberReport>> task)
            throws InterruptedException, ExecutionException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var reports = new ArrayList<MemberReport>();
            for (var report : threads.invokeAll(inputs.stream().map(task).toList())) {
                reports.add(report.get());
            }
            return reports;
        }
    }

    private static void write(Path archive, String directory, List<MemberReport> reports)
            throws IOException {
        var files = new TreeMap<String, byte[]>();
        files.put("summary.txt", table(reports).getBytes(UTF_8));
        for (var report : reports) {
            report.files().forEach((name, bytes) -> files.put(report.member() + "/" + name, bytes));
        }
        try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (var entry : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(directory + "/" + entry.getKey()));
                zip.write(entry.getValue());
            }
        }
    }

    private int print(Path archive, List<MemberReport> reports) {
        var json = OutputJson.object().put("file", archive.toString());
        var members = json.putArray("members");
        for (var report : reports) {
            members.addObject()
                    .put("endpoint", report.address())
                    .put("member", report.member())
                    .put("problem", report.problem());
        }
        options.print(json, "%s%nwrote %s%n".formatted(table(reports), archive));
        if (reports.stream().noneMatch(MemberReport::hasDiagnostics)) {
            throw CommandLineFailure.failed("the archive has only what any client may read")
                    .hint("Authenticate as root with --tls-dir, --admin-token-file or --user.");
        }
        return ExitCode.OK;
    }

    private static String table(List<MemberReport> reports) {
        var table = new Table("endpoint", "member", "collected", "problem");
        for (var report : reports) {
            var little = report.status() == null ? "nothing" : "public only";
            table.row(
                    report.address(),
                    report.member(),
                    report.hasDiagnostics() ? "diagnostics" : little,
                    report.problem());
        }
        return table.text();
    }

    /// What was collected from one address.
    ///
    /// @param status null if nothing responded
    /// @param problem why files are missing; empty if none is
    record MemberReport(
            String address,
            @Nullable MemberStatus status,
            Map<String, byte[]> files,
            String problem) {
        private static final String NOT_CAUGHT_UP =
                " (until a member has caught up after its start, it accepts only the"
                        + " admin token and root's certificate)";

        static MemberReport missing(String address, String problem) {
            return new MemberReport(address, null, Map.of(), problem);
        }

        /// Only the member's status, and its view of the cluster's health.
        static MemberReport of(String address, MemberProbe.Options options) {
            try (var probe = new MemberProbe(Endpoint.parse(address), options)) {
                var status = probe.status();
                var files =
                        Map.of("status.json", json(status), "health.json", json(probe.health()));
                return new MemberReport(address, status, files, "");
            } catch (StatusRuntimeException failure) {
                return missing(address, MemberProbe.reason(address, failure));
            } catch (IllegalArgumentException | InvalidProtocolBufferException failure) {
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
                    return new MemberReport(
                            address, status, all, MemberProbe.reason(address, failure) + hint);
                }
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

    /// A connection to one member. It does not log in, because that needs a quorum.
    static final class MemberProbe implements AutoCloseable {
        /// For starting Flight Recorder, and writing its file.
        private static final Duration PROFILE_OVERHEAD = Duration.ofSeconds(20);

        private final Endpoint endpoint;
        private final Options options;
        private final MemberChannel connection;

        /// How to call members.
        record Options(
                ConnectionSecurity security,
                @Nullable AdminToken token,
                @Nullable Login login,
                Duration timeout) {}

        MemberProbe(Endpoint endpoint, Options options) {
            this.endpoint = endpoint;
            this.options = options;
            this.connection = new MemberChannel(endpoint, options.security, null, options.token);
        }

        /// @throws StatusRuntimeException if the member does not respond
        MemberStatus status() {
            return AdminServiceGrpc.newBlockingStub(connection.channel())
                    .withDeadlineAfter(options.timeout)
                    .status(StatusRequest.getDefaultInstance());
        }

        /// @throws StatusRuntimeException if the member does not respond
        ClusterHealth health() {
            return AdminServiceGrpc.newBlockingStub(connection.channel())
                    .withDeadlineAfter(options.timeout)
                    .health(ClusterHealthRequest.getDefaultInstance());
        }

        /// @throws StatusRuntimeException if the member does not respond, or rejects the caller
        CollectResponse collect(Duration profile) {
            var request =
                    CollectRequest.newBuilder().setProfileMs((int) profile.toMillis()).build();
            var more = profile.isZero() ? profile : profile.plus(PROFILE_OVERHEAD);
            var stub =
                    DebugServiceGrpc.newBlockingStub(connection.channel())
                            .withDeadlineAfter(options.timeout.plus(more));
            if (options.token == null && options.login != null) {
                try {
                    return stub.collectWithPassword(
                            CollectWithPasswordRequest.newBuilder()
                                    .setRequest(request)
                                    .setUser(options.login.user())
                                    .setPassword(options.login.password())
                                    .build());
                } catch (StatusRuntimeException failure) {
                    if (failure.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
                        throw failure;
                    }
                }
            }
            return stub.collect(request);
        }

        /// The metrics that any client may read; empty if the member does not serve them.
        Optional<byte[]> publicMetrics() throws InterruptedException {
            var builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
            var scheme = "http";
            if (options.security instanceof ConnectionSecurity.Tls tls) {
                builder.sslContext(ConnectionSettings.credentials(tls).context());
                scheme = "https";
            }
            var http = builder.build();
            try {
                var request =
                        HttpRequest.newBuilder(URI.create(scheme + "://" + endpoint + "/metrics"));
                var body =
                        BodyHandlers.limiting(BodyHandlers.ofByteArray(), DebugRequests.BYTES_MAX);
                var response =
                        http.sendAsync(request.build(), body)
                                .get(options.timeout.toMillis(), MILLISECONDS);
                return Optional.of(response.body()).filter(_ -> response.statusCode() == 200);
            } catch (ExecutionException | TimeoutException | IllegalArgumentException _) {
                return Optional.empty();
            } finally {
                http.shutdownNow();
            }
        }

        /// Why a call failed.
        static String reason(String address, StatusRuntimeException failure) {
            var endpoint = Endpoint.parse(address);
            return CommandLineClient.reason(endpoint, GrpcFailures.of(failure, endpoint, false));
        }

        @Override
        public void close() {
            connection.close();
        }
    }
}
