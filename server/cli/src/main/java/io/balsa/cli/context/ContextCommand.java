package io.balsa.cli.context;

import io.balsa.cli.member.ConnectionOptions.ConnectionFlags;
import io.balsa.cli.member.ConnectionSettings;
import io.balsa.cli.member.ConnectionSource.ConnectionSetting;
import io.balsa.cli.member.ContextFile;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;
import io.balsa.cli.terminal.OutputOption;
import io.balsa.cli.terminal.Table;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.Optional;

/// `balsa context`.
@Command(
        name = "context",
        description = {
            "Saves endpoints, certificates and a user under a name.",
            "A command takes each setting from its flags, then from variables such as"
                    + " BALSA_ENDPOINTS and ETCDCTL_ENDPOINTS, then from the current context."
                    + " That is the one in BALSA_CONTEXT, or the default one. It is ignored if a"
                    + " flag or variable gives endpoints. --context NAME overrides variables.",
            "The file is BALSA_CONTEXT_FILE, or ~/.config/balsa/contexts.toml."
        })
public final class ContextCommand {
    @Command(
            name = "set",
            description = {
                "Saves the given flags as a context, in place of any with that name.",
                "It stores the paths of files, and never a password."
            })
    void set(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin ConnectionFlags flags,
            @Mixin OutputOption output) {
        var source = flags.source();
        if (name.isEmpty() || !source.has(ConnectionSetting.ENDPOINTS)) {
            throw CommandLineFailure.usage("a context needs a NAME and --endpoints");
        }
        if (source.get(ConnectionSetting.USER).contains(":")) {
            throw CommandLineFailure.usage("a context stores no password")
                    .hint("Use --user NAME, with --password-file if you want no prompt.");
        }
        var settings = new ConnectionSettings(List.of(source));
        var _ = settings.endpoints();
        var _ = settings.security();
        var file = file();
        file.set(name, source);
        output.print(json(file), "context %s saved in %s\n".formatted(name, file.path()));
    }

    @Command(name = "use", description = "Makes a context the default; without NAME, none.")
    void use(
            @Parameters(paramLabel = "NAME", arity = "0..1") @Nullable String name,
            @Mixin OutputOption output) {
        var file = file();
        file.use(name);
        output.print(
                json(file),
                name == null
                        ? "there is no default context\n"
                        : "context %s is the default\n".formatted(name));
    }

    @Command(name = "delete", description = "Deletes a context.")
    void delete(@Parameters(paramLabel = "NAME") String name, @Mixin OutputOption output) {
        var file = file();
        file.delete(name);
        output.print(json(file), "context %s deleted\n".formatted(name));
    }

    @Command(name = "list", description = "Lists the contexts, and marks the current one.")
    void list(@Mixin OutputOption output) {
        var file = file();
        var table = new Table("current", "name", "endpoints", "user");
        for (var name : file.names()) {
            var context = file.context(name);
            table.row(
                    file.current().equals(Optional.of(name)) ? "*" : "",
                    name,
                    context.get(ConnectionSetting.ENDPOINTS),
                    context.userName());
        }
        output.print(json(file), table.text());
    }

    private static ContextFile file() {
        return ContextFile.read(System.getenv());
    }

    private static ObjectNode json(ContextFile file) {
        var json = OutputJson.object().put("file", file.path().toString());
        var contexts = json.put("current", file.current().orElse(null)).putArray("contexts");
        for (var name : file.names()) {
            var context = file.context(name);
            contexts.addObject()
                    .put("name", name)
                    .put("endpoints", context.get(ConnectionSetting.ENDPOINTS))
                    .put("user", context.userName());
        }
        return json;
    }
}
