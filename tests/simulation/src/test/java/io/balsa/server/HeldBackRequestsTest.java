package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.ClientOptions.Login;
import io.balsa.simulator.cluster.RequestProxy;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.v1.KVServiceGrpc;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/// The Java client recovers from a request that is lost or arrives late on a working connection.
class HeldBackRequestsTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final SimulatedServer member = members.alone();
    private final ClientOptions options = ClientOptions.of(member.address());
    private final RequestProxy proxy = new RequestProxy(members.client());

    @Test
    void aLostLoginDoesNotBlockLaterCalls() {
        var keys = proxy.client(options.withLogin(new Login("root", "secret"))).asyncKeys();
        proxy.hold(AuthGrpc.getAuthenticateMethod());
        assertThatThrownBy(() -> members.await(keys.get("a"))).isInstanceOf(CallFailure.class);

        proxy.pass(AuthGrpc.getAuthenticateMethod());

        assertThat(members.await(keys.get("a"))).isEmpty();
    }

    @Test
    void aLatePutDoesNotAttachAnInstanceToAnAbandonedLease() {
        proxy.hide(KVServiceGrpc.getExecuteMethod()); // As in etcd, which has no sessions.
        var client = proxy.client(options);
        var isHealthy = new AtomicBoolean();
        var registry = client.recipes().registry("services");
        var registration =
                members.await(registry.registerAsync("web", "host:80", Map.of(), isHealthy::get));
        proxy.hold(KVGrpc.getPutMethod());
        proxy.hold(LeaseGrpc.getLeaseRevokeMethod());
        isHealthy.set(true);
        members.await(() -> !proxy.held(LeaseRevokeRequest.class).isEmpty());
        proxy.pass(KVGrpc.getPutMethod());
        members.advance(Duration.ofSeconds(4));
        proxy.pass(LeaseGrpc.getLeaseRevokeMethod());
        members.await(registration::isRegistered);

        var late = proxy.held(PutRequest.class).getFirst();
        var arrival = KVGrpc.newFutureStub(members.channel(member)).put(late);
        members.await(arrival::isDone);
        members.advance(Duration.ofSeconds(30));

        assertThat(registration.isRegistered()).isTrue();
        assertThat(members.await(client.asyncKeys().get(late.getKey().toStringUtf8()))).isPresent();
    }
}
