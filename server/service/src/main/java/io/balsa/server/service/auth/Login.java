package io.balsa.server.service.auth;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.kv.store.auth.AuthChange;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.command.Command;
import io.balsa.server.service.admission.Requester;
import io.balsa.server.service.store.ReplicatedStore;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Exchanges a password for a token.
public record Login(ReplicatedStore store, Passwords passwords, UserTokens tokens) {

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
                                new Command.ChangeAuth(
                                        new AuthChange.InitTokenKey(tokens.newKey())))
                        .thenApply(_ -> store.auth())
                : completedFuture(users);
    }
}
