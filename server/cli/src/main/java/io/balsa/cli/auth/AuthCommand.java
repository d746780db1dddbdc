package io.balsa.cli.auth;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.cli.auth.UserCommand.UserChange;
import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.client.users.AsyncUsers;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.util.concurrent.CompletableFuture;

/// `balsa auth`.
@Command(
        name = "auth",
        description = {
            "Enables or disables authentication.",
            "Before enabling it, add a user 'root' and grant it the role 'root'."
        })
public final class AuthCommand {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Command(
            name = "enable",
            description = "Enables authentication: every request needs a permission.")
    int enable(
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
        UserChange change = createsRoot ? RootUser::createAndEnable : AsyncUsers::enable;
        return change(options, change, "authentication enabled");
    }

    @Command(name = "disable", description = "Disables authentication. Users and roles are kept.")
    int disable(@Mixin ClientCommandOptions options) {
        return change(options, AsyncUsers::disable, "authentication disabled");
    }

    @Command(
            name = "rotate-key",
            description = "Rotates the token signing key. All users must log in again.")
    int rotateKey(@Mixin ClientCommandOptions options) {
        return change(
                options, AsyncUsers::rotateTokenKey, "signing key rotated: all tokens are invalid");
    }

    @Command(name = "status", description = "Shows whether authentication is enabled.")
    int status(@Mixin ClientCommandOptions options) {
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var isEnabled = client.users("reading", AsyncUsers::isEnabled);
            options.print(
                    Json.object().put("enabled", isEnabled),
                    isEnabled ? "enabled\n" : "disabled\n");
            return ExitCode.OK;
        }
    }

    private int change(ClientCommandOptions options, UserChange change, String done) {
        return change.execute(spec, options, done);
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
