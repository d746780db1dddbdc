package io.balsa.cli.serve;

import static java.util.Map.entry;

import io.balsa.cli.terminal.CommandLineFailure;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/// Reads etcd's configuration file, which is YAML or JSON. Most keys have the name of their flag.
final class EtcdConfigFile {
    private static final String CLIENT = "client-transport-security";
    private static final String PEER = "peer-transport-security";
    private static final String SOCKET = "socket-options";
    private static final String DISCOVERY = "discovery-config";
    private static final Set<String> SECTIONS = Set.of(CLIENT, PEER, SOCKET, DISCOVERY);

    /// The flags of the keys that have another name.
    static final Map<String, String> FLAGS =
            Map.ofEntries(
                    entry(CLIENT + ".cert-file", "cert-file"),
                    entry(CLIENT + ".key-file", "key-file"),
                    entry(CLIENT + ".client-cert-file", "client-cert-file"),
                    entry(CLIENT + ".client-key-file", "client-key-file"),
                    entry(CLIENT + ".client-cert-auth", "client-cert-auth"),
                    entry(CLIENT + ".trusted-ca-file", "trusted-ca-file"),
                    entry(CLIENT + ".auto-tls", "auto-tls"),
                    entry(CLIENT + ".allowed-hostname", "client-cert-allowed-hostname"),
                    entry(CLIENT + ".allowed-cn", "client-cert-allowed-cn"),
                    entry(PEER + ".cert-file", "peer-cert-file"),
                    entry(PEER + ".key-file", "peer-key-file"),
                    entry(PEER + ".client-cert-file", "peer-client-cert-file"),
                    entry(PEER + ".client-key-file", "peer-client-key-file"),
                    entry(PEER + ".client-cert-auth", "peer-client-cert-auth"),
                    entry(PEER + ".trusted-ca-file", "peer-trusted-ca-file"),
                    entry(PEER + ".auto-tls", "peer-auto-tls"),
                    entry(PEER + ".allowed-hostname", "peer-cert-allowed-hostname"),
                    entry(PEER + ".allowed-cn", "peer-cert-allowed-cn"),
                    entry(
                            PEER + ".skip-client-san-verification",
                            "peer-skip-client-san-verification"),
                    entry(SOCKET + ".reuse-port", "socket-reuse-port"),
                    entry(SOCKET + ".reuse-address", "socket-reuse-address"),
                    entry(DISCOVERY + ".token", "discovery-token"),
                    entry(DISCOVERY + ".client", "discovery-endpoints"),
                    entry("experimental-snapshot-catch-up-entries", "snapshot-catchup-entries"));

    /// A key with a value.
    ///
    /// @param key with its section, if it has one
    /// @param flag null if etcd does not know the key
    /// @param value as it would be written on the command line
    record Entry(String key, @Nullable EtcdFlag flag, String value) {}

    private EtcdConfigFile() {}

    /// The keys of the file, without those that are empty.
    ///
    /// @throws CommandLineFailure if it cannot be read or parsed
    static List<Entry> read(File file) {
        try (var content = new FileInputStream(file)) {
            var entries = new ArrayList<Entry>();
            addSection("", parse(content), entries);
            return entries;
        } catch (IOException
                | YAMLException
                | JacksonException
                | IllegalArgumentException failure) {
            throw CommandLineFailure.usage(
                    "cannot read etcd's configuration file: " + failure.getMessage());
        }
    }

    /// The first document. Jackson's own YAML parser resolves neither aliases nor merge keys.
    private static JsonNode parse(InputStream content) {
        var loading = new LoaderOptions();
        var dumping = new DumperOptions();
        var yaml =
                new Yaml(
                        new SafeConstructor(loading),
                        new Representer(dumping),
                        dumping,
                        loading,
                        new WordResolver());
        var documents = yaml.loadAll(content).iterator();
        return new ObjectMapper().valueToTree(documents.hasNext() ? documents.next() : Map.of());
    }

    /// Keeps booleans and dates as they are written: `proxy: off` is a word.
    private static final class WordResolver extends Resolver {
        @Override
        public Tag resolve(NodeId kind, String value, boolean isImplicit) {
            var tag = super.resolve(kind, value, isImplicit);
            return tag.equals(Tag.BOOL) || tag.equals(Tag.TIMESTAMP) ? Tag.STR : tag;
        }
    }

    private static void addSection(String section, JsonNode content, List<Entry> entries) {
        if (!content.isObject() && !text(content).isEmpty()) {
            throw CommandLineFailure.usage(
                    "%s must consist of keys with values, not of %s"
                            .formatted(
                                    section.isEmpty() ? "etcd's configuration file" : section,
                                    content));
        }
        for (var property : content.properties()) {
            // Go matches keys regardless of case.
            var name = property.getKey().toLowerCase(Locale.ROOT);
            var key = section.isEmpty() ? name : section + "." + name;
            var value = property.getValue();
            if (SECTIONS.contains(key)) {
                addSection(key, value, entries);
            } else if (!text(value).isEmpty()) {
                var flag = flag(key);
                entries.add(new Entry(key, flag, flag == null ? "" : text(flag.type(), value)));
            }
        }
    }

    /// What belongs in a section is unknown outside of it.
    private static @Nullable EtcdFlag flag(String key) {
        var belongsInSection =
                FLAGS.entrySet().stream()
                        .anyMatch(
                                each -> each.getValue().equals(key) && each.getKey().contains("."));
        return belongsInSection ? null : EtcdFlagTable.find(FLAGS.getOrDefault(key, key));
    }

    /// A duration is a number of nanoseconds, and YAML has more words for true and false than Go.
    private static String text(EtcdValueType type, JsonNode value) {
        var text = text(value);
        var isInteger = value.canConvertToExactIntegral();
        return switch (type) {
            case DURATION -> isInteger ? value.asBigInteger() + "ns" : text;
            case NUMBER, SIGNED -> isInteger ? value.asBigInteger().toString() : text;
            case SWITCH ->
                    text.replaceFirst("(?i)^(y|yes|on)$", "true")
                            .replaceFirst("(?i)^(n|no|off)$", "false");
            case TEXT, LIST, OBSOLETE -> text;
        };
    }

    private static String text(JsonNode value) {
        if (value.isContainer()) {
            var parts = new StringJoiner(",").setEmptyValue("");
            value.valueStream()
                    .map(EtcdConfigFile::text)
                    .filter(part -> !part.isEmpty())
                    .forEach(parts::add);
            return parts.toString();
        }
        return value.asString();
    }
}
