package io.balsa.server;

import static io.balsa.client.BalsaClient.ConnectionState.CLOSED;
import static io.balsa.client.BalsaClient.ConnectionState.CONNECTED;
import static io.balsa.client.BalsaClient.ConnectionState.CONNECTING;
import static io.balsa.client.BalsaClient.ConnectionState.LOST;
import static io.balsa.client.BalsaClient.ConnectionState.RECONNECTED;
import static io.balsa.client.BalsaClient.ConnectionState.SUSPENDED;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.client.BalsaClient;
import io.balsa.client.BalsaClient.ConnectionState;
import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.FailureReason;
import io.balsa.client.LeaseState;
import io.balsa.simulator.cluster.RequestProxy;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/// The Java client under load, without a connection, and when it is closed.
class ClientCallsTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration TTL = Duration.ofSeconds(4);

    private static ClientOptions small(String address) {
        return ClientOptions.of(address)
                .withInFlightCallsMax(4)
                .withPendingWritesMax(2)
                .withResponseBytesMax(1 << 20);
    }

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private BalsaClient client(ClientOptions options) {
        return members.client().javaClient(options);
    }

    private CallFailure failure(CompletableFuture<?> call) {
        return catchThrowableOfType(CallFailure.class, () -> members.await(call));
    }

    @Test
    void callsOverTheLimitsWaitForTheirTurn() {
        var keys = client(ClientOptions.of(members.alone().address())).asyncKeys();

        var puts = Stream.generate(() -> keys.put("a", "")).limit(1_000).toList();
        var gets = Stream.generate(() -> keys.get("a")).limit(1_100).toList();

        puts.forEach(members::await);
        gets.forEach(members::await);
        assertThat(members.await(keys.get("a")).orElseThrow().version()).isEqualTo(1_000);
    }

    @Test
    void aWriteWaitsForTheOldestPendingOneButNotBeyondItsTimeout() {
        var proxy = new RequestProxy(members.client());
        var keys = proxy.client(small(members.alone().address())).asyncKeys();
        proxy.hold(KVGrpc.getPutMethod());
        var oldest = keys.put("oldest", "");
        members.await(() -> !proxy.held(PutRequest.class).isEmpty());
        proxy.pass(KVGrpc.getPutMethod());
        members.await(keys.put("within the window", ""));

        var brief = keys.withTimeout(SECOND).put("brief", "");
        var later = keys.put("later", "");

        assertThat(failure(brief).reason()).isEqualTo(FailureReason.TIMED_OUT);
        assertThat(failure(brief).mayHaveBeenApplied()).isFalse();
        assertThat(oldest).isNotDone();
        assertThat(later).isNotDone();
        members.await(later);
        assertThat(members.await(keys.get("brief"))).isEmpty();
    }

    @Test
    void waitingCallsFailWhenTheClientIsClosed() {
        var member = members.alone();
        var client = client(small(member.address()));
        member.running().process().control().pause();
        var keys = client.asyncKeys();
        var calls = Stream.generate(() -> keys.put("a", "")).limit(10).toList();

        client.close();

        assertThat(calls)
                .extracting(call -> failure(call).reason())
                .containsOnly(FailureReason.CLOSED);
    }

    @Test
    void everyCallToAWrongPortSaysThatTheConnectionIsRefused() {
        var keys = client(small("10.0.0.1:1")).asyncKeys();
        var brief = keys.withTimeout(SECOND);

        var calls =
                Stream.of(
                        brief.put("first", ""),
                        keys.put("second", ""),
                        brief.put("queued", ""),
                        brief.get("a"));

        assertThat(calls)
                .allSatisfy(call ->
                        assertThat(failure(call))
                                .hasMessageStartingWith("timed out; ")
                                .hasMessageEndingWith("10.0.0.1:1: connection refused"));
    }

    @Test
    void aFailingObserverDoesNotFailACall() {
        var options =
                ClientOptions.of(members.alone().address())
                        .withObserver(_ -> {
                            throw new IllegalStateException("on purpose");
                        });

        assertThat(members.await(client(options).asyncKeys().get("a"))).isEmpty();
    }

    @Test
    void renewalsDoNotWaitBehindOtherTraffic() {
        var client = client(small(members.alone().address()));
        var lease = members.await(client.asyncLeases().keepAlive(TTL, _ -> {}));

        for (var connection : members.cluster().clientNetwork().connections()) {
            connection.stallResponses(Duration.ofMinutes(1).toNanos());
        }
        var stalled = Stream.generate(() -> client.asyncKeys().get("a")).limit(10).toList();
        members.advance(TTL.multipliedBy(2));

        assertThat(lease.state()).isEqualTo(LeaseState.HELD);
        assertThat(stalled).noneMatch(call -> call.state() == Future.State.SUCCESS);
    }

    @Test
    void closingReleasesWhatTheClientHoldsAfterSignallingItsHolders() {
        var options = ClientOptions.of(members.alone().address());
        var other = client(options);
        var client = client(options);
        var foreign = members.await(other.asyncLeases().grant(Duration.ofMinutes(1))).id();
        members.await(client.asyncLeases().keepAlive(foreign, _ -> {}));
        members.await(
                client.recipes()
                        .registry("shop")
                        .registerAsync("web", "10.0.0.1:80", Map.of(), () -> true));
        var held = members.await(client.recipes().lock("a").acquireAsync());
        var waiting = client.recipes().lock("a").acquireAsync();
        members.advance(SECOND);
        var end = held.end();
        var wasSignalled = other.recipes().lock("a").acquireAsync().thenApply(_ -> end.isDone());
        members.advance(SECOND);

        members.await(client.closeAsync());
        members.advance(SECOND);

        assertThat(wasSignalled).isCompletedWithValue(true);
        assertThat(failure(waiting).reason()).isEqualTo(FailureReason.CLOSED);
        assertThat(members.await(other.asyncLeases().list())).hasSize(2).contains(foreign);
    }

    /// A candidate would otherwise campaign again, and leave its key behind.
    @Test
    void aClosingClientKeepsNoNewLease() {
        var client = client(ClientOptions.of(members.alone().address()));
        members.await(client.asyncLeases().keepAlive(TTL, _ -> {}));

        var late = client.asyncLeases().keepAlive(TTL, _ -> {});
        members.await(client.closeAsync());

        assertThat(late).isCompletedExceptionally();
    }

    @Test
    void closingDoesNotWaitLongForASilentCluster() {
        var member = members.alone();
        var client = client(ClientOptions.of(member.address()));
        members.await(client.asyncLeases().keepAlive(TTL, _ -> {}));
        member.running().process().control().pause();

        var closed = client.closeAsync();
        members.advance(Duration.ofMillis(2_100));

        assertThat(closed).isCompleted();
    }

    @Test
    void closesThoughItsCallerStopsWaiting() {
        var member = members.alone();
        var client = client(ClientOptions.of(member.address()));
        var states = new ArrayList<ConnectionState>();
        client.connection().onChange(states::add);
        members.await(client.asyncLeases().keepAlive(TTL, _ -> {}));
        member.running().process().control().pause();

        client.closeAsync().cancel(false);
        members.advance(Duration.ofMinutes(1));

        assertThat(states).endsWith(CLOSED);
    }

    @Test
    void reportsTheStateOfItsConnection() {
        var member = members.alone();
        var client = client(ClientOptions.of(member.address()));
        var states = new ArrayList<ConnectionState>();
        client.connection().onChange(states::add);
        members.advance(Duration.ofMinutes(1));
        assertThat(states).containsExactly(CONNECTING, CONNECTED);
        states.clear();

        member.running().process().control().pause();
        members.advance(Duration.ofSeconds(5));
        assertThat(states).containsExactly(SUSPENDED);
        member.running().process().control().resume();
        members.advance(Duration.ofSeconds(15));
        members.stop(member);
        members.advance(Duration.ofSeconds(15));
        member.start();
        members.advance(Duration.ofSeconds(5));
        client.close();
        members.advance(SECOND);

        assertThat(states)
                .containsExactly(SUSPENDED, RECONNECTED, SUSPENDED, LOST, RECONNECTED, CLOSED);
    }
}
