package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.client.CallFailure;
import io.balsa.client.ClientOptions;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.users.AsyncUsers;
import io.balsa.simulator.cluster.RequestProxy;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseRevokeRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.v1.KVServiceGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    /// The first copies of the opening and of the put belong to another user than the second.
    @Test
    void aPutIsAppliedOnceAlthoughAuthenticationChangesBetweenItsCopies() {
        var root = new Login("root", "secret");
        var admin = members.client().javaClient(options.withLogin(root));
        var users = AsyncUsers.of(admin);
        members.await(users.add(root));
        members.await(users.grantRole("root", "root"));
        var lost = new LostResponses();
        var client = members.client().javaClient(options.withLogin(root), List.of(lost));

        var put = client.asyncKeys().put("a", "1");
        members.await(() -> lost.resets.size() == 1);
        members.await(users.enable());
        lost.resets.get(0).run();
        members.await(() -> lost.resets.size() == 2);
        members.await(users.disable());
        lost.resets.get(1).run();
        members.await(put::isDone);

        assertThat(members.await(admin.asyncKeys().get("a")).orElseThrow().version()).isOne();
        assertThat(catchThrowableOfType(CallFailure.class, () -> members.await(put)))
                .matches(CallFailure::mayHaveBeenApplied);
    }

    /// Withholds the first response of each method that changes the store.
    private static final class LostResponses implements ClientInterceptor {
        final List<Runnable> resets = new ArrayList<>();
        private final Set<MethodDescriptor<?, ?>> methods =
                new HashSet<>(Set.of(KVServiceGrpc.getExecuteMethod(), KVGrpc.getPutMethod()));

        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(
                MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            var call = next.newCall(method, options);
            if (!methods.remove(method)) {
                return call;
            }
            return new SimpleForwardingClientCall<>(call) {
                @Override
                public void start(Listener<A> client, Metadata headers) {
                    super.start(
                            new Listener<>() {
                                @Override
                                public void onClose(Status status, Metadata trailers) {
                                    resets.add(() -> client.onClose(Status.UNAVAILABLE, trailers));
                                }
                            },
                            headers);
                }
            };
        }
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
