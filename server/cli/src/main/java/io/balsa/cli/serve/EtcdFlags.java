package io.balsa.cli.serve;

import io.balsa.cli.serve.EtcdFlag.Renamed;
import io.balsa.cli.terminal.CommandLineFailure;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The values of etcd's flags, read from the command line, the environment or a configuration file
/// by etcd's rules.
///
/// The translation takes each value out, so that none can be overlooked: what remains is reported.
final class EtcdFlags {
    private static final String FILE = "config-file";

    /// These print something instead of starting a member, and have no variable. Images and scripts
    /// use `ETCD_VERSION` for the version that they install.
    private static final Set<String> COMMANDS = Set.of("help", "h", "version");

    /// The value of a flag.
    ///
    /// @param value parsed by the flag's type
    /// @param place the flag, variable or key as the user wrote it
    record Given(EtcdFlag flag, Object value, String place) {
        boolean isOff() {
            return Set.of(false, 0L, "", "off").contains(value);
        }

        boolean isOnCommandLine() {
            return place.startsWith("--");
        }
    }

    private final Map<String, Given> values = new TreeMap<>();
    private final List<String> warnings = new ArrayList<>();

    private EtcdFlags() {}

    /// Reads the command line and the environment. As in etcd, a configuration file replaces both
    /// entirely.
    ///
    /// @throws CommandLineFailure if etcd would reject them
    static EtcdFlags of(List<String> arguments, Map<String, String> environment) {
        var flags = new EtcdFlags();
        flags.readArguments(new ArrayDeque<>(arguments));
        if (flags.isOn("help") || flags.isOn("version")) {
            return flags;
        }
        flags.values.keySet().removeAll(COMMANDS);
        var file = flags.takeText(FILE, "");
        file = file.isEmpty() ? environment.getOrDefault("ETCD_CONFIG_FILE", "") : file;
        if (file.isEmpty()) {
            flags.readVariables(environment);
        } else {
            flags.readFile(new File(file));
        }
        return flags;
    }

    private void readArguments(Deque<String> arguments) {
        while (!arguments.isEmpty()) {
            var argument = arguments.removeFirst();
            if (argument.equals("--") && arguments.isEmpty()) {
                return;
            }
            if (argument.matches("gateway|grpc-proxy")) {
                throw CommandLineFailure.usage(
                        ("Balsa has no %s. Use etcd's, which works with Balsa's members, or a TCP"
                                        + " load balancer")
                                .formatted(argument));
            }
            if (!argument.matches("(?s)--?[^-=].*")) {
                throw CommandLineFailure.usage(
                        "'%s' is not a flag: write --name=value, also for true and false"
                                .formatted(argument));
            }
            var flag = EtcdFlagTable.find(name(argument));
            if (flag == null) {
                throw CommandLineFailure.usage(
                        "--%s is not a flag of etcd. 'balsa etcd --help' lists them all"
                                .formatted(name(argument)));
            }
            var equals = argument.indexOf('=');
            var value = equals >= 0 ? argument.substring(equals + 1) : nextValue(flag, arguments);
            put(flag, value, "--" + flag.name());
        }
    }

    private static String name(String argument) {
        return argument.replaceFirst("(?s)^--?([^=]*).*", "$1");
    }

    /// etcd would take even a flag as the value, and so drop what may be `--client-cert-auth`.
    private static String nextValue(EtcdFlag flag, Deque<String> arguments) {
        if (!flag.type().needsValue()) {
            return "true";
        }
        var next = arguments.pollFirst();
        if (next == null || (next.startsWith("-") && EtcdFlagTable.find(name(next)) != null)) {
            throw CommandLineFailure.usage("--%s needs a value".formatted(flag.name()));
        }
        return next;
    }

    private void readVariables(Map<String, String> environment) {
        var unknown = new TreeMap<>(environment);
        unknown.keySet().removeIf(name -> !name.startsWith(EtcdFlag.VARIABLE_PREFIX));
        for (var flag : EtcdFlagTable.ALL) {
            var value = COMMANDS.contains(flag.name()) ? null : unknown.remove(flag.variable());
            if (value == null || value.isEmpty()) {
                continue;
            }
            var shadowing = values.get(current(flag).name());
            put(flag, value, flag.variable());
            if (shadowing != null) {
                requireSame(shadowing);
            }
        }
        // Without their values, which may be passwords.
        unknown.keySet().forEach(name -> warnings.add("unrecognized environment variable " + name));
    }

    /// etcd rejects a flag that is also set as a variable. It allowed that before 3.4, and systemd
    /// units of that time pass variables on as flags, which is not ambiguous.
    private void requireSame(Given argument) {
        var variable = values.put(argument.flag.name(), argument);
        if (variable != null && !variable.value.equals(argument.value)) {
            throw CommandLineFailure.usage(
                    "%s conflicts with %s: remove one of them"
                            .formatted(variable.place, argument.place));
        }
    }

    private void readFile(File file) {
        if (!values.isEmpty()) {
            var places = values.values().stream().map(Given::place).toList();
            warnings.add("the configuration file replaces " + String.join(", ", places));
            values.clear();
        }
        for (var entry : EtcdConfigFile.read(file)) {
            var place = "%s in %s".formatted(entry.key(), file);
            var flag = entry.flag();
            if (flag == null) {
                warnings.add("unrecognized key " + place);
            } else {
                put(flag, entry.value(), place);
            }
        }
    }

    /// The flag under the name that it has today.
    private static EtcdFlag current(EtcdFlag flag) {
        var renamed =
                flag.treatment() instanceof Renamed(var name) ? EtcdFlagTable.find(name) : null;
        return renamed == null ? flag : current(renamed);
    }

    private void put(EtcdFlag written, String value, String place) {
        var flag = current(written);
        try {
            values.put(flag.name(), new Given(flag, flag.type().parse(value), place));
        } catch (IllegalArgumentException invalid) {
            throw CommandLineFailure.usage(
                    "%s %s, not '%s'".formatted(place, invalid.getMessage(), value));
        }
    }

    /// Removes and returns a flag's value; null if it is not set.
    @Nullable Object take(String flag) {
        if (EtcdFlagTable.find(flag) == null) {
            throw new IllegalArgumentException("etcd has no flag --" + flag);
        }
        var given = values.remove(flag);
        return given == null ? null : given.value;
    }

    /// Removes and returns a flag's value, or the default.
    String takeText(String flag, String byDefault) {
        return take(flag) instanceof String text ? text : byDefault;
    }

    long takeNumber(String flag, long byDefault) {
        return take(flag) instanceof Long number ? number : byDefault;
    }

    /// Removes and returns a switch's value, or the default.
    boolean takeSwitch(String flag, boolean byDefault) {
        return take(flag) instanceof Boolean isOn ? isOn : byDefault;
    }

    /// Whether a flag is set to a value that does not mean "off".
    boolean isOn(String flag) {
        var given = values.get(flag);
        return given != null && !given.isOff();
    }

    /// The values that have not been taken.
    List<Given> rest() {
        return List.copyOf(values.values());
    }

    /// What was given but is not used, such as unknown variables.
    List<String> warnings() {
        return warnings;
    }
}
