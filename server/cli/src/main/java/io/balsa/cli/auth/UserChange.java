package io.balsa.cli.auth;

import io.balsa.cli.member.ClientCommandOptions;
import io.balsa.cli.terminal.ExitCode;
import io.balsa.cli.terminal.Json;
import io.balsa.client.users.AsyncUsers;

import picocli.CommandLine.Model.CommandSpec;

import java.util.concurrent.CompletableFuture;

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
