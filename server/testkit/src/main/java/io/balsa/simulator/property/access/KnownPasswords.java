package io.balsa.simulator.property.access;

import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.network.ClientNetwork;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserChangePasswordRequest;

import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

import java.util.ArrayList;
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

    String withHash(String hash) {
        return passwords.reversed().stream()
                .filter(password -> OpenBSDBCrypt.checkPassword(hash, password.toCharArray()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no password has the hash " + hash));
    }
}
