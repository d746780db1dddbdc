package io.balsa.cli.auth;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.cli.terminal.Terminal.PasswordPrompt;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.users.AsyncUsers;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/// `balsa user`.
@Command(
        name = "user",
        description = "Manages users. Their permissions come from roles: see 'balsa role'.")
public final class UserCommand {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Command(
            name = "add",
            description =
                    "Adds a user without roles. Prompts for the password, or reads it from stdin.")
    int add(
            @Parameters(paramLabel = "NAME[:PASSWORD]") String name,
            @Option(
                            names = "--no-password",
                            description =
                                    "The user authenticates with a certificate that has this common"
                                            + " name.")
                    boolean isWithoutPassword,
            @Mixin ClientCommandOptions options) {
        UserChange change =
                isWithoutPassword
                        ? users -> users.addWithoutPassword(name)
                        : with(login(name), AsyncUsers::add);
        return change.execute(spec, options, "user %s added".formatted(name.split(":", 2)[0]));
    }

    private interface PasswordChange {
        CompletableFuture<Void> begin(AsyncUsers users, Login user);
    }

    private static UserChange with(Login user, PasswordChange change) {
        return users -> change.begin(users, user);
    }

    /// @param typed `NAME` or `NAME:PASSWORD`
    private static Login login(String typed) {
        var colon = typed.indexOf(':');
        if (colon == 0 || typed.isEmpty()) {
            throw CommandLineFailure.usage("the user needs a name, such as ann:PASSWORD");
        }
        return colon < 0
                ? new Login(typed, PasswordPrompt.read("New password for " + typed))
                : new Login(typed.substring(0, colon), typed.substring(colon + 1));
    }

    @Command(name = "delete", description = "Deletes a user.")
    int delete(@Parameters(paramLabel = "NAME") String name, @Mixin ClientCommandOptions options) {
        UserChange change = users -> users.delete(name);
        return change.execute(spec, options, "user %s deleted".formatted(name));
    }

    @Command(name = "passwd", description = "Changes the password of a user.")
    int passwd(
            @Parameters(paramLabel = "NAME[:PASSWORD]") String name,
            @Mixin ClientCommandOptions options) {
        var user = login(name);
        return with(user, AsyncUsers::changePassword)
                .execute(spec, options, "password of %s changed".formatted(user.user()));
    }

    @Command(
            name = "grant-role",
            description = "Grants a role to a user. The role 'root' has all permissions.")
    int grantRole(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "ROLE") String role,
            @Mixin ClientCommandOptions options) {
        UserChange change = users -> users.grantRole(name, role);
        return change.execute(spec, options, "user %s was granted role %s".formatted(name, role));
    }

    @Command(name = "revoke-role", description = "Revokes a role from a user.")
    int revokeRole(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "ROLE") String role,
            @Mixin ClientCommandOptions options) {
        UserChange change = users -> users.revokeRole(name, role);
        return change.execute(spec, options, "user %s no longer has role %s".formatted(name, role));
    }

    @Command(name = "get", description = "Lists the roles of a user, one per line.")
    int get(@Parameters(paramLabel = "NAME") String name, @Mixin ClientCommandOptions options) {
        return show(spec, options, "roles", users -> users.rolesOf(name));
    }

    @Command(name = "list", description = "Lists all users, one per line.")
    int list(@Mixin ClientCommandOptions options) {
        return show(spec, options, "users", AsyncUsers::list);
    }

    /// Prints a list, one entry per line.
    ///
    /// @param field the name of the list in JSON
    static int show(
            CommandSpec spec,
            ClientCommandOptions options,
            String field,
            Function<AsyncUsers, CompletableFuture<List<String>>> request) {
        var command = spec.commandLine();
        try (var client = options.openClient(command.getErr())) {
            var names = client.users("reading", request);
            var json = Json.object();
            names.forEach(json.putArray(field)::add);
            options.print(
                    json, names.stream().map(name -> name + "\n").collect(Collectors.joining()));
            return ExitCode.OK;
        }
    }

    /// A change to users or roles.
    @FunctionalInterface
    interface UserChange {
        CompletableFuture<Void> begin(AsyncUsers users);

        /// Executes the change and prints a confirmation.
        default int execute(CommandSpec spec, ClientCommandOptions options, String done) {
            var command = spec.commandLine();
            try (var client = options.openClient(command.getErr())) {
                client.users("changing", this::begin);
                options.print(Json.object().put("message", done), done + "\n");
                return ExitCode.OK;
            }
        }
    }
}
