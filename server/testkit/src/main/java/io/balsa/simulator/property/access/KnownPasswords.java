package io.balsa.simulator.property.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.network.ClientNetwork;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserChangePasswordRequest;

import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/// The passwords that clients have tried to set. The ledger contains only their hashes.
final class KnownPasswords implements CallObserver {
    private final List<String> passwords = new ArrayList<>();

    KnownPasswords(ClientNetwork network) {
        network.observe(call -> call.method().startsWith(AuthGrpc.SERVICE_NAME) ? this : null);
    }

    @Override
    public void onRequest(Object request) {
        if (request instanceof AuthUserAddRequest add) {
            passwords.add(add.getPassword());
        } else if (request instanceof AuthUserChangePasswordRequest change) {
            passwords.add(change.getPassword());
        }
    }

    /// @param hash such as `$argon2id$v=19$m=8,t=1,p=1$SALT$HASH`
    String withHash(String hash) {
        return passwords.reversed().stream()
                .filter(password -> matches(password, hash))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no password has the hash " + hash));
    }

    private static boolean matches(String password, String hash) {
        var parts = hash.split("\\$", -1);
        var costs = parts[3].split("[=,]", -1);
        var generator = new Argon2BytesGenerator();
        generator.init(
                new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                        .withMemoryAsKB(Integer.parseInt(costs[1]))
                        .withIterations(Integer.parseInt(costs[3]))
                        .withSalt(Base64.getDecoder().decode(parts[4]))
                        .build());
        var expected = Base64.getDecoder().decode(parts[5]);
        var actual = new byte[expected.length];
        generator.generateBytes(password.getBytes(UTF_8), actual);
        return Arrays.equals(actual, expected);
    }
}
