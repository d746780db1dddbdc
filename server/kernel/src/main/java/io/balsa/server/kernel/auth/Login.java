package io.balsa.server.kernel.auth;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.kv.store.auth.AuthChange;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.server.kernel.request.admission.Requester;
import io.balsa.server.kernel.store.ReplicatedStore;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/// Exchanges a password for a token.
///
/// @param random must be cryptographically secure
public record Login(
        ReplicatedStore store, Passwords passwords, UserTokens tokens, RandomGenerator random) {
    private static final int KEY_BYTES = 32;

    /// A random key for the cluster to sign tokens with.
    public Bytes newTokenKey() {
        var key = new byte[KEY_BYTES];
        random.nextBytes(key);
        return Bytes.owning(key);
    }

    /// Completes with a token, or empty if the user does not exist or the password is wrong. Both
    /// failures take the same time.
    public CompletableFuture<Optional<String>> logIn(
            Requester client, String name, String password) {
        var user = store.auth().users().get(name);
        return passwords
                .check(client, name, password, user == null ? "" : user.passwordHash())
                .thenCompose(isValid ->
                        isValid && user != null
                                ? withTokenKey()
                                        .thenApply(users -> Optional.of(tokens.create(users, user)))
                                : completedFuture(Optional.empty()));
    }

    /// A restored cluster has no signing key yet. The first of concurrent proposals wins.
    private CompletableFuture<AuthState> withTokenKey() {
        var users = store.auth();
        return users.tokenKey().isEmpty()
                ? store.executeAsCluster(
                                new Command.ChangeAuth(new AuthChange.InitTokenKey(newTokenKey())))
                        .thenApply(_ -> store.auth())
                : completedFuture(users);
    }
}
