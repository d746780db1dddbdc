package io.balsa.cli.auth;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.client.users.AsyncUsers;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// `balsa auth`.
@Command(
        name = "auth",
        description = {
            "Lets members ask for permissions, or stop that.",
            "First add a user 'root' and give it the role 'root'."
        })
public final class AuthCommand {
    @Spec private CommandSpec spec = CommandSpec.create();

    @Command(name = "enable", description = "From now on, every request needs a permission.")
    int enable(@Mixin ClientCommandOptions options) {
        return change(options, AsyncUsers::enable, "permissions are asked for now");
    }

    @Command(
            name = "disable",
            description = "Everybody may do everything again. Users and roles stay.")
    int disable(@Mixin ClientCommandOptions options) {
        return change(options, AsyncUsers::disable, "nobody needs a permission now");
    }

    @Command(
            name = "rotate-key",
            description = "Replaces the key that signs tokens. All users must log in again.")
    int rotateKey(@Mixin ClientCommandOptions options) {
        return change(
                options, AsyncUsers::rotateTokenKey, "rotated the key: all tokens are invalid");
    }

    @Command(name = "status", description = "Shows whether requests need permissions.")
    int status(@Mixin ClientCommandOptions options) {
        var command = spec.commandLine();
        try (var group = options.openClient(command.getErr())) {
            var isEnabled = group.users("reading", AsyncUsers::isEnabled);
            command.getOut().println(isEnabled ? "enabled" : "disabled");
            command.getOut().flush();
            return ExitCode.OK;
        }
    }

    private int change(ClientCommandOptions options, UserChange change, String done) {
        return change.carryOut(spec, options, done);
    }
}
