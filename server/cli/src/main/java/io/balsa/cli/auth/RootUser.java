package io.balsa.cli.auth;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.client.users.AsyncUsers;

import java.util.concurrent.CompletableFuture;

/// The user `root` of a cluster whose clients authenticate with certificates.
public final class RootUser {
    /// The name of the user, and of its role.
    public static final String NAME = "root";

    private RootUser() {}

    /// Adds the user without a password unless it exists, grants it the role `root`, and enables
    /// authentication. It can be repeated.
    public static CompletableFuture<Void> createAndEnable(AsyncUsers users) {
        return users.list()
                .thenCompose(names ->
                        names.contains(NAME)
                                ? completedFuture(null)
                                : users.addWithoutPassword(NAME))
                .thenCompose(_ -> users.grantRole(NAME, NAME))
                .thenCompose(_ -> users.enable());
    }
}
