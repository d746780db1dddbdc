package io.balsa.simulator.property.access;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.AuthenticateResponse;

import java.util.TreeSet;
import java.util.stream.Stream;

/// A member issues a token only for a password that its user had at some instant of the login.
public final class NoLoginWithoutPassword implements Property {
    private final World world;
    private final AccessHistory history;

    /// Also tells `history` which user each token stands for.
    public NoLoginWithoutPassword(SimulatedCluster cluster, AccessHistory history) {
        this.world = cluster.world();
        this.history = history;
        var method = AuthGrpc.getAuthenticateMethod().getFullMethodName();
        cluster.clientNetwork()
                .observe(call -> call.method().equals(method) ? new Login(call) : null);
    }

    private final class Login implements CallObserver {
        private final Start call;
        private final long oldest = history.latest().revision();
        private AuthenticateRequest request = AuthenticateRequest.getDefaultInstance();

        Login(Start call) {
            this.call = call;
        }

        @Override
        public void onRequest(Object message) {
            request = (AuthenticateRequest) message;
        }

        @Override
        public void onSent(Object response) {
            var epochs = new TreeSet<Long>();
            history.since(oldest)
                    .flatMap(rules -> Stream.ofNullable(rules.users().get(request.getName())))
                    .filter(user -> user.password().equals(request.getPassword()))
                    .forEach(user -> epochs.add(user.epoch()));
            if (epochs.isEmpty()) {
                world.fail(
                        NoLoginWithoutPassword.class,
                        "%s logged in at %s as %s with '%s', which is not that user's password"
                                .formatted(
                                        call.client(),
                                        call.address(),
                                        request.getName(),
                                        request.getPassword()));
            }
            world.count("users: a login");
            history.onIssued(
                    ((AuthenticateResponse) response).getToken(),
                    new Credential.Token(request.getName(), epochs));
        }
    }
}
