package io.balsa.cli.member;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import io.balsa.cli.member.ConnectionSource.ConnectionSetting;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.OutputJson;

import org.jspecify.annotations.Nullable;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.toml.TomlMapper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The TOML file with the user's contexts: named connection settings.
///
/// ```toml
/// default = "prod"
///
/// [contexts.prod]
/// endpoints = "https://a:2379,https://b:2379"
/// tls-dir = "/etc/balsa/clients/ann"
/// ```
///
/// Every method throws a [CommandLineFailure] if the file is invalid or cannot be accessed.
public final class ContextFile {
    private static final String DEFAULT = "default";
    private static final String CONTEXTS = "contexts";

    private final Path path;
    private final ObjectNode content;
    private final String selected;

    private ContextFile(Path path, ObjectNode content, String selected) {
        this.path = path;
        this.content = content;
        this.selected = selected;
    }

    /// Reads the file that an environment names. A missing one has no contexts.
    public static ContextFile read(Map<String, String> environment) {
        var path = path(environment).toAbsolutePath();
        var selected = environment.getOrDefault("BALSA_CONTEXT", "");
        if (!Files.exists(path)) {
            return new ContextFile(path, OutputJson.object(), selected);
        }
        try {
            var content = (ObjectNode) new TomlMapper().readTree(Files.readString(path));
            if (content.has(CONTEXTS) && !content.get(CONTEXTS).isObject()) {
                throw CommandLineFailure.usage(path + ": expected tables such as [contexts.prod]");
            }
            return new ContextFile(path, content, selected);
        } catch (JacksonException invalid) {
            throw CommandLineFailure.usage(path + " is not TOML: " + invalid.getOriginalMessage());
        } catch (IOException unreadable) {
            throw CommandLineFailure.failed("cannot read " + path, unreadable);
        }
    }

    private static Path path(Map<String, String> environment) {
        var file = environment.getOrDefault("BALSA_CONTEXT_FILE", "");
        if (!file.isEmpty()) {
            return Path.of(file);
        }
        var home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        var config = environment.getOrDefault("XDG_CONFIG_HOME", "");
        return Path.of(config.isEmpty() ? home + "/.config" : config, "balsa", "contexts.toml");
    }

    public Path path() {
        return path;
    }

    /// The names of the contexts, sorted.
    public List<String> names() {
        return content.path(CONTEXTS).propertyStream().map(Map.Entry::getKey).sorted().toList();
    }

    /// The context that `BALSA_CONTEXT` names, or else the default one.
    public Optional<String> current() {
        var name = selected.isEmpty() ? content.path(DEFAULT).asString("") : selected;
        return name.isEmpty() ? Optional.empty() : Optional.of(name);
    }

    /// The settings of a context. Its paths are relative to the file.
    public ConnectionSource context(String name) {
        var values = new EnumMap<ConnectionSetting, String>(ConnectionSetting.class);
        for (var entry : existing(name).properties()) {
            var setting = setting(name, entry.getKey());
            if (!entry.getValue().isString()) {
                throw invalid(name, setting.key() + " must be a string");
            }
            var value = entry.getValue().asString();
            values.put(setting, setting.isPath() ? path.resolveSibling(value).toString() : value);
        }
        if (!values.containsKey(ConnectionSetting.ENDPOINTS)) {
            throw invalid(name, "endpoints is missing");
        }
        return new ConnectionSource(setting -> setting.key() + " of context " + name, values);
    }

    private ConnectionSetting setting(String context, String key) {
        var all = List.of(ConnectionSetting.values());
        var keys = all.stream().map(ConnectionSetting::key).toList();
        if (!keys.contains(key)) {
            throw invalid(context, "%s is not one of %s".formatted(key, String.join(", ", keys)));
        }
        return all.get(keys.indexOf(key));
    }

    private CommandLineFailure invalid(String context, String problem) {
        return CommandLineFailure.usage("%s, context %s: %s".formatted(path, context, problem));
    }

    private JsonNode existing(String name) {
        var context = content.path(CONTEXTS).get(name);
        if (context == null) {
            throw CommandLineFailure.usage("%s has no context '%s'".formatted(path, name))
                    .hint("See 'balsa context list'.");
        }
        return context;
    }

    /// Saves a context, in place of any with this name.
    public void set(String name, ConnectionSource settings) {
        var context = content.withObjectProperty(CONTEXTS).putObject(name);
        settings.values()
                .forEach((setting, value) ->
                        context.put(
                                setting.key(),
                                setting.isPath() ? "" + Path.of(value).toAbsolutePath() : value));
        save();
    }

    /// Makes a context the default; null for none.
    public void use(@Nullable String name) {
        if (name == null) {
            content.remove(DEFAULT);
        } else {
            var _ = context(name);
            content.put(DEFAULT, name);
        }
        save();
    }

    /// Deletes a context. If it was the default, there is none afterwards.
    public void delete(String name) {
        var _ = existing(name);
        content.withObjectProperty(CONTEXTS).remove(name);
        if (content.path(DEFAULT).asString("").equals(name)) {
            content.remove(DEFAULT);
        }
        save();
    }

    /// Replaces the file atomically, with one that only its owner can read.
    private void save() {
        try {
            var directory = Files.createDirectories(path.resolveSibling(""));
            var unfinished = Files.createTempFile(directory, ".contexts", ".tmp");
            Files.writeString(unfinished, new TomlMapper().writeValueAsString(content));
            Files.move(unfinished, path, ATOMIC_MOVE);
        } catch (IOException failure) {
            throw CommandLineFailure.failed(
                    "cannot write %s: %s".formatted(path, failure), failure);
        }
    }
}
