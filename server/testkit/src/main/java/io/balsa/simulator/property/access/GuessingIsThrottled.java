package io.balsa.simulator.property.access;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.SimulatedProcess;
import io.balsa.simulator.world.World;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Within two seconds of its clock, a member tells a client at most twice that a password of a user
/// is wrong, and at most twice that one is right after it has refused another.
///
/// The second limit matters while the login queue is full. Wrong passwords are then dropped at no
/// cost, so a member that still accepted the right one would let a client test any number of them.
public final class GuessingIsThrottled implements Property {
    private static final long WINDOW_NANOS = SECONDS.toNanos(2);
    private static final int VERDICTS_MAX = 2;

    private final World world;
    private final Map<Target, Guesses> guesses = new HashMap<>();

    private record Target(String client, SimulatedProcess member, String user) {}

    /// The logins of one [Target]. Times are those of the member's clock when a login was sent.
    private static final class Guesses {
        final List<Long> wrong = new ArrayList<>();
        final List<Long> right = new ArrayList<>();
        long acceptedAt = Long.MIN_VALUE;

        /// The last password that was sent after the last acceptance and refused; null if none.
        @Nullable String refused;
    }

    /// Observes the logins of all workloads.
    public GuessingIsThrottled(SimulatedCluster cluster) {
        this.world = cluster.world();
        var method = AuthGrpc.getAuthenticateMethod().getFullMethodName();
        cluster.clientNetwork()
                .observe(call -> {
                    var member =
                            call.method().equals(method) ? cluster.memberAt(call.address()) : null;
                    return member != null && member.isUp()
                            ? new Login(call, member.running().process())
                            : null;
                });
    }

    private final class Login implements CallObserver {
        private final Start call;
        private final SimulatedProcess member;
        private final long sentAt;
        private Guesses ofUser = new Guesses();
        private String password = "";
        private boolean isGuess;

        Login(Start call, SimulatedProcess member) {
            this.call = call;
            this.member = member;
            this.sentAt = member.nanoTime();
        }

        @Override
        public void onRequest(Object request) {
            var login = (AuthenticateRequest) request;
            var target = new Target(call.client(), member, login.getName());
            password = login.getPassword();
            ofUser = guesses.computeIfAbsent(target, _ -> new Guesses());
            isGuess = ofUser.refused != null && !ofUser.refused.equals(password);
        }

        @Override
        public void onSent(Object response) {
            if (isGuess && ofUser.refused != null) {
                count(ofUser.right, "right after a refused one");
            }
            ofUser.refused = null;
            ofUser.acceptedAt = member.nanoTime();
        }

        @Override
        public void onClose(Status status) {
            if (String.valueOf(status.getDescription()).contains("authentication failed")) {
                count(ofUser.wrong, "wrong");
            } else if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED
                    && !ofUser.wrong.isEmpty()) {
                world.count("users: the login queue is full");
            } else {
                return;
            }
            if (sentAt >= ofUser.acceptedAt) {
                ofUser.refused = password;
            }
        }

        private void count(List<Long> verdicts, String verdict) {
            verdicts.add(sentAt);
            verdicts.removeIf(at -> member.nanoTime() - at >= WINDOW_NANOS);
            if (verdicts.size() > VERDICTS_MAX) {
                world.fail(
                        GuessingIsThrottled.class,
                        "%s has told %s %d times within two seconds that a password is %s"
                                .formatted(
                                        call.address(), call.client(), verdicts.size(), verdict));
            }
        }
    }
}
