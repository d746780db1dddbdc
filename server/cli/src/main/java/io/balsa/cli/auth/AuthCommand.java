package io.balsa.cli.auth;

import static io.balsa.cli.auth.UserCommand.change;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.client.users.AsyncUsers;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.util.concurrent.CompletableFuture;

/// `balsa auth`.
@Command(
        name = "auth",
        description = {
            "Enables or disables authentication.",
            "Before enabling it, add a user 'root' and grant it the role 'root'."
        })
public final class AuthCommand {
    @Command(
            name = "enable",
            description = "Enables authentication: every request needs a permission.")
    void enable(
            @Option(
                            names = "--create-root",
                            description =
                                    "First add the user root, without a password. Requires root's"
                                            + " client certificate.")
                    boolean createsRoot,
            @Mixin ClientCommandOptions options) {
        if (createsRoot && !options.connection().hasCertificateOf(RootUser.NAME)) {
            throw CommandLineFailure.usage(
                            "--create-root needs a client certificate whose common name is root,"
                                    + " or you would be locked out")
                    .hint("Add --tls-dir tls/clients/root.");
        }
        change(
                options,
                createsRoot ? RootUser::createAndEnable : AsyncUsers::enable,
                "authentication enabled");
    }

    @Command(name = "disable", description = "Disables authentication. Users and roles are kept.")
    void disable(@Mixin ClientCommandOptions options) {
        change(options, AsyncUsers::disable, "authentication disabled");
    }

    @Command(
            name = "rotate-key",
            description = "Rotates the token signing key. All users must log in again.")
    void rotateKey(@Mixin ClientCommandOptions options) {
        change(options, AsyncUsers::rotateTokenKey, "signing key rotated: all tokens are invalid");
    }

    @Command(name = "status", description = "Shows whether authentication is enabled.")
    void status(@Mixin ClientCommandOptions options) {
        var client = options.client();
        var isEnabled = client.users("reading", AsyncUsers::isEnabled);
        options.print(
                OutputJson.object().put("enabled", isEnabled),
                isEnabled ? "enabled\n" : "disabled\n");
    }

    /// The user `root` of a cluster whose clients authenticate with certificates.
    public static final class RootUser {
        /// The name of the user, and of its role.
        public static final String NAME = "root";

        private RootUser() {}

        /// Adds the user without a password unless it exists, grants it the role `root`, and
        /// enables authentication. It can be repeated.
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
}
