package io.balsa.scenarios.hostile;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.grpc.Channel;

import java.util.Locale;

/// The users of the scenario.
enum User {
    ROOT,
    /// Reads and writes `honest/`.
    HONEST,
    /// Reads and writes `hostile/`.
    HOSTILE,
    /// Hostile too, and reads all keys, so that its `GET /state` has a large response.
    READER;

    private static final long LOGIN_TIMEOUT_SECONDS = 30;

    String userName() {
        return name().toLowerCase(Locale.ROOT);
    }

    String password() {
        return "password-of-" + userName();
    }

    AuthenticateRequest credentials() {
        return AuthenticateRequest.newBuilder().setName(userName()).setPassword(password()).build();
    }

    /// Returns a token.
    String logIn(Channel member) {
        return AuthGrpc.newBlockingStub(member)
                .withDeadlineAfter(LOGIN_TIMEOUT_SECONDS, SECONDS)
                .authenticate(credentials())
                .getToken();
    }
}
