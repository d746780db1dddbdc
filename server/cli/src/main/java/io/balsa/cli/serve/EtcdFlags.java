package io.balsa.cli.serve;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;

import io.balsa.cli.terminal.CommandLineFailure;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

/// etcd's settings from its command line, environment and configuration file, keyed by flag name.
final class EtcdFlags {
    private static final String VARIABLE_PREFIX = "ETCD_";
    private static final String FILE = "config-file";

    /// Flags that need no value.
    private static final Set<String> SWITCHES =
            Set.of(
                    "auto-tls",
                    "client-cert-auth",
                    "enable-grpc-gateway",
                    "enable-pprof",
                    "enable-v2",
                    "force-new-cluster",
                    "peer-auto-tls",
                    "peer-client-cert-auth",
                    "pre-vote",
                    "socket-reuse-address",
                    "socket-reuse-port",
                    "strict-reconfig-check",
                    "unsafe-no-fsync");

    private final Map<String, String> values = new TreeMap<>();

    /// Reads the command line and the environment. As in etcd, a configuration file overrides both
    /// entirely.
    static EtcdFlags of(List<String> arguments, Map<String, String> environment) {
        var flags = new EtcdFlags();
        environment.forEach((name, value) -> {
            if (name.startsWith(VARIABLE_PREFIX) && !value.isEmpty()) {
                var flag = name.substring(VARIABLE_PREFIX.length());
                flags.values.put(flag.toLowerCase(Locale.ROOT).replace('_', '-'), value);
            }
        });
        flags.read(arguments);
        var file = flags.values.remove(FILE);
        if (file != null) {
            flags.values.clear();
            flags.read(new File(file));
        }
        return flags;
    }

    private void read(List<String> arguments) {
        for (var rest = arguments.listIterator(); rest.hasNext(); ) {
            var argument = rest.next();
            var flag = argument.replaceFirst("^--?", "");
            if (flag.equals(argument) || flag.isEmpty()) {
                throw CommandLineFailure.usage(
                        "'%s' is not a flag: etcd's flags start with --".formatted(argument));
            }
            var equals = flag.indexOf('=');
            if (equals >= 0) {
                values.put(flag.substring(0, equals), flag.substring(equals + 1));
            } else if (SWITCHES.contains(flag)) {
                values.put(flag, "true");
            } else if (rest.hasNext() && !isFlag(arguments.get(rest.nextIndex()))) {
                values.put(flag, rest.next());
            } else if (flag.startsWith("experimental-")) {
                values.put(flag, "true");
            } else {
                throw CommandLineFailure.usage("--%s needs a value".formatted(flag));
            }
        }
    }

    /// A flag is never the value of the preceding one, which may be an unknown boolean flag.
    private static boolean isFlag(String argument) {
        return argument.matches("(?s)--?[a-zA-Z].*");
    }

    private void read(File file) {
        try {
            var content = new YAMLMapper().readTree(file);
            for (var entry : content.properties()) {
                switch (entry.getKey()) {
                    case "client-transport-security" -> putSection("", entry.getValue());
                    case "peer-transport-security" -> putSection("peer-", entry.getValue());
                    default -> put(entry.getKey(), entry.getValue());
                }
            }
        } catch (IOException failure) {
            throw CommandLineFailure.usage(
                    "cannot read etcd's configuration file: " + failure.getMessage());
        }
    }

    private void putSection(String prefix, JsonNode security) {
        if (!security.isObject() && !security.isNull()) {
            throw CommandLineFailure.usage(
                    "a transport-security section has keys such as cert-file, not " + security);
        }
        security.properties().forEach(entry -> put(prefix + entry.getKey(), entry.getValue()));
    }

    /// Only empty values are left out: a list may be a restriction, such as `cipher-suites`.
    private void put(String flag, JsonNode value) {
        var text = text(value);
        if (!text.isEmpty()) {
            values.put(flag, text);
        }
    }

    private static String text(JsonNode value) {
        if (value.isContainerNode()) {
            var parts = new StringJoiner(",");
            value.forEach(part -> parts.add(text(part)));
            return parts.toString();
        }
        return value.isNull() ? "" : value.asText();
    }

    /// Removes and returns a flag's value; null if it is not set.
    @Nullable String take(String flag) {
        return values.remove(flag);
    }

    /// Removes and returns a flag's value, or the default.
    String take(String flag, String defaultValue) {
        var value = values.remove(flag);
        return value == null ? defaultValue : value;
    }

    /// Removes a boolean flag and parses its value like Go's `ParseBool`.
    boolean takeSwitch(String flag, boolean byDefault) {
        var value = take(flag, String.valueOf(byDefault));
        return switch (value) {
            case "1", "t", "T", "true", "True", "TRUE" -> true;
            case "0", "f", "F", "false", "False", "FALSE" -> false;
            default ->
                    throw CommandLineFailure.usage(
                            "--%s must be true or false, not '%s'".formatted(flag, value));
        };
    }

    /// The flags that have not been consumed.
    Set<String> rest() {
        return values.keySet();
    }
}
