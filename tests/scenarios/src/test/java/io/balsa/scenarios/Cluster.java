package io.balsa.scenarios;

import static org.junit.jupiter.api.Assertions.assertAll;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;

import io.balsa.scenarios.MemberHttpClient.State;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;

/// The fixture of all scenarios: a cluster of real member processes that lasts for one test.
///
///     @RegisterExtension private final Cluster cluster = new Cluster();
///
///     cluster.start(3, member -> member.set("raft.transport", "tcp"));
///     cluster.awaitLeader().kill();
///
/// After the test, all members are killed. If it failed, the end of each log is printed and the
/// directory is kept. Members inherit the environment, such as `BALSA_STORAGE_LOG=rocksdb`.
public final class Cluster implements BeforeEachCallback, AfterEachCallback {
    private static final long CALL_TIMEOUT_SECONDS = 30;
    private static final int LOG_LINES_ON_FAILURE = 60;

    private final Map<Integer, MemberProcess> members = new ConcurrentSkipListMap<>();
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final HttpClient http = MemberHttpClient.newClient();
    private @Nullable Path directory;

    /// Configures a member before its first start.
    public interface Setup {
        void configure(MemberProcess member) throws IOException;
    }

    /// Starts the initial members, with ids from 1. Member 1 bootstraps the cluster.
    public void start(int size, Setup setup) throws IOException {
        var initial = new ArrayList<MemberProcess>();
        for (var id = 1; id <= size; id++) {
            initial.add(add(id).set("cluster.bootstrap", id == 1));
        }
        for (var member : initial) {
            setup.configure(member.set("cluster.expected_voters", size));
        }
        for (var member : initial) {
            member.usePeers(initial).start();
        }
    }

    /// Adds a member with free ports and an empty directory, without starting it.
    public MemberProcess add(int id) throws IOException {
        var home = Files.createDirectory(directory().resolve("member-" + id));
        var member = new MemberProcess(id, home, http);
        members.put(id, member);
        return member.set("cluster.name", "scenario")
                .set("internal.check_contracts", true)
                .set("internal.log_segment_bytes", 4 << 20);
    }

    /// A temporary directory, which also contains the members' directories.
    public Path directory() {
        return Objects.requireNonNull(directory, "the cluster exists only during a test");
    }

    public MemberProcess member(int id) {
        return Objects.requireNonNull(members.get(id), () -> "no member " + id);
    }

    /// All members by id, including stopped ones.
    public List<MemberProcess> members() {
        return List.copyOf(members.values());
    }

    /// The members that are neither stopped nor paused.
    public List<MemberProcess> running() {
        return members().stream().filter(it -> it.isStarted() && !it.isPaused()).toList();
    }

    /// The running members except one.
    public List<MemberProcess> without(MemberProcess excluded) {
        return running().stream().filter(member -> member.id() != excluded.id()).toList();
    }

    /// Fails if a member has exited unexpectedly.
    public void requireRunning() {
        members.values().forEach(MemberProcess::requireRunning);
    }

    /// Polls a condition. Fails immediately if a member exits in the meantime.
    public void await(String what, Callable<Boolean> condition) throws Exception {
        Polling.untilTrue(
                what,
                () -> {
                    requireRunning();
                    return condition.call();
                });
    }

    /// Waits until the member's log matches a regular expression.
    public void awaitLog(MemberProcess member, String regex) throws Exception {
        var pattern = Pattern.compile(regex);
        await(
                "member %d logs '%s'".formatted(member.id(), regex),
                () -> pattern.matcher(member.log()).find());
    }

    /// Waits until `GET path` has this status and a body that matches a regular expression.
    public void awaitResponse(MemberProcess member, String path, int status, String regex)
            throws Exception {
        await(
                "GET %s on member %d returns %d '%s'".formatted(path, member.id(), status, regex),
                () -> member.http().get(path).matches(status, regex));
    }

    /// Waits until a linearizable read on the member returns this value.
    public void awaitValue(MemberProcess member, String key, String value) throws Exception {
        await(
                "member %d reads %s=%s".formatted(member.id(), key, value),
                () -> member.http().value(key).equals(Optional.of(value)));
    }

    /// Retries a put until the member acknowledges it.
    public void put(MemberProcess member, String key, String value) throws Exception {
        await(
                "member %d acknowledges %s".formatted(member.id(), key),
                () -> member.http().put(key, value));
    }

    /// Retries an idempotent write until the member acknowledges it.
    void write(MemberProcess member, String key, String value, long serial) throws Exception {
        await(
                "member %d acknowledges %s".formatted(member.id(), key),
                () -> member.http().write(key, value, serial));
    }

    public State awaitState(MemberProcess member) throws Exception {
        return Polling.until("the state of member " + member.id(), () -> member.http().state());
    }

    /// Waits until all running members follow one of them in the same term, and returns it.
    public MemberProcess awaitLeader() throws Exception {
        return awaitLeader(running());
    }

    /// Waits until these members follow one of them in the same term, and returns it.
    public MemberProcess awaitLeader(List<MemberProcess> among) throws Exception {
        return Polling.until("the members agree on a leader", () -> agreedLeader(among));
    }

    private Optional<MemberProcess> agreedLeader(List<MemberProcess> among)
            throws InterruptedException {
        var leaders = new TreeSet<Long>();
        var terms = new TreeSet<Long>();
        for (var member : among) {
            member.requireRunning();
            var state = member.http().state();
            leaders.add(state.map(State::leader).orElse(0L));
            terms.add(state.map(State::term).orElse(0L));
        }
        return leaders.size() == 1 && terms.size() == 1
                ? among.stream().filter(member -> leaders.contains((long) member.id())).findAny()
                : Optional.empty();
    }

    /// Waits until every member has applied exactly these key-values.
    void awaitEverywhere(Map<String, String> expected) throws Exception {
        for (var member : members()) {
            await(
                    "member %d has %d keys".formatted(member.id(), expected.size()),
                    () -> member.http().state().map(State::kv).equals(Optional.of(expected)));
        }
    }

    /// Reads all key-values linearizably through one member, over gRPC.
    Map<String, String> readAll(MemberProcess member) {
        var zero = ByteString.copyFrom(new byte[1]);
        var response =
                KVGrpc.newBlockingStub(connect(member))
                        .withDeadlineAfter(CALL_TIMEOUT_SECONDS, SECONDS)
                        .range(RangeRequest.newBuilder().setKey(zero).setRangeEnd(zero).build());
        var values = new TreeMap<String, String>();
        for (var kv : response.getKvsList()) {
            values.put(kv.getKey().toStringUtf8(), kv.getValue().toStringUtf8());
        }
        return values;
    }

    /// Opens a plaintext gRPC channel to a member.
    public ManagedChannel connect(MemberProcess member) {
        var channel = NettyChannelBuilder.forTarget(member.clientAddress()).usePlaintext().build();
        closeAfterTest(channel::shutdownNow);
        return channel;
    }

    /// Repeats a step in a background thread, at most until the end of the test.
    public BackgroundLoop repeat(BackgroundLoop.Step step) {
        var loop = new BackgroundLoop(step);
        closeAfterTest(loop::cancel);
        return loop;
    }

    /// Registers a resource to close after the members were killed, in reverse order.
    public void closeAfterTest(AutoCloseable resource) {
        resources.push(resource);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        directory = Files.createTempDirectory("balsa-scenario-");
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        members.values().forEach(member -> resources.push(member::kill));
        resources.addLast(http::shutdownNow);
        assertAll(resources.stream().map(resource -> resource::close));
        var hasFailed =
                context.getExecutionException()
                        .filter(thrown -> !(thrown instanceof TestAbortedException))
                        .isPresent();
        if (hasFailed) {
            printLogs();
        } else {
            deleteDirectory();
        }
    }

    private void printLogs() {
        System.out.println("Data and logs are kept in " + directory());
        for (var member : members()) {
            System.out.println("--- member " + member.id());
            System.out.println(member.logTail(LOG_LINES_ON_FAILURE));
        }
    }

    private void deleteDirectory() throws IOException {
        try (var paths = Files.walk(directory())) {
            for (var path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }
}
