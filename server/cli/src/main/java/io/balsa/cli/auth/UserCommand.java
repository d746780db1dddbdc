package io.balsa.cli.auth;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.Terminal.PasswordPrompt;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.users.AsyncUsers;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// `balsa user`.
@Command(
        name = "user",
        description = "Manages users. Their permissions come from roles: see 'balsa role'.")
public final class UserCommand {
    @Command(
            name = "add",
            description =
                    "Adds a user without roles. Prompts for the password, or reads it from stdin.")
    void add(
            @Parameters(paramLabel = "NAME[:PASSWORD]") String name,
            @Option(
                            names = "--no-password",
                            description =
                                    "The user authenticates with a certificate that has this common"
                                            + " name.")
                    boolean isWithoutPassword,
            @Mixin ClientCommandOptions options) {
        if (isWithoutPassword) {
            change(
                    options,
                    users -> users.addWithoutPassword(name),
                    "user %s added".formatted(name));
        } else {
            var user = login(name);
            change(options, users -> users.add(user), "user %s added".formatted(user.user()));
        }
    }

    /// @param typed `NAME` or `NAME:PASSWORD`
    private static Login login(String typed) {
        var colon = typed.indexOf(':');
        if (colon == 0 || typed.isEmpty()) {
            throw CommandLineFailure.usage("the user needs a name, such as ann:PASSWORD");
        }
        if (colon == typed.length() - 1) {
            throw CommandLineFailure.usage("the password is empty: write it after the colon");
        }
        return colon < 0
                ? new Login(typed, PasswordPrompt.read("New password for " + typed))
                : new Login(typed.substring(0, colon), typed.substring(colon + 1));
    }

    @Command(name = "delete", description = "Deletes a user.")
    void delete(@Parameters(paramLabel = "NAME") String name, @Mixin ClientCommandOptions options) {
        change(options, users -> users.delete(name), "user %s deleted".formatted(name));
    }

    @Command(name = "passwd", description = "Changes the password of a user.")
    void passwd(
            @Parameters(paramLabel = "NAME[:PASSWORD]") String name,
            @Mixin ClientCommandOptions options) {
        var user = login(name);
        change(
                options,
                users -> users.changePassword(user),
                "password of %s changed".formatted(user.user()));
    }

    @Command(
            name = "grant-role",
            description = "Grants a role to a user. The role 'root' has all permissions.")
    void grantRole(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "ROLE") String role,
            @Mixin ClientCommandOptions options) {
        change(
                options,
                users -> users.grantRole(name, role),
                "user %s was granted role %s".formatted(name, role));
    }

    @Command(name = "revoke-role", description = "Revokes a role from a user.")
    void revokeRole(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "ROLE") String role,
            @Mixin ClientCommandOptions options) {
        change(
                options,
                users -> users.revokeRole(name, role),
                "user %s no longer has role %s".formatted(name, role));
    }

    @Command(name = "get", description = "Lists the roles of a user, one per line.")
    void get(@Parameters(paramLabel = "NAME") String name, @Mixin ClientCommandOptions options) {
        show(options, "roles", users -> users.rolesOf(name));
    }

    @Command(name = "list", description = "Lists all users, one per line.")
    void list(@Mixin ClientCommandOptions options) {
        show(options, "users", AsyncUsers::list);
    }

    /// Prints a list, one entry per line.
    ///
    /// @param field the name of the list in JSON
    static void show(
            ClientCommandOptions options,
            String field,
            Function<AsyncUsers, CompletableFuture<List<String>>> request) {
        var client = options.client();
        options.output().printList(field, client.users("reading", request));
    }

    /// Changes users or roles, and prints a confirmation.
    static void change(
            ClientCommandOptions options,
            Function<AsyncUsers, CompletableFuture<Void>> request,
            String done) {
        var client = options.client();
        client.users("changing", request);
        options.print(OutputJson.object().put("message", done), done + "\n");
    }
}
