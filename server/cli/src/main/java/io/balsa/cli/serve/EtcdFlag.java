package io.balsa.cli.serve;

import io.balsa.server.main.config.Settings;

import java.util.Locale;

/// One of etcd's flags, and what `balsa etcd` does with it: a row of [EtcdFlagTable].
///
/// @param name the name without leading dashes
record EtcdFlag(String name, EtcdValueType type, Treatment treatment) {
    static final String VARIABLE_PREFIX = "ETCD_";

    sealed interface Treatment {}

    /// Implemented: the value is copied to the row of [Settings] that names this flag, a duration
    /// as milliseconds. Zero and the empty value leave the setting at its default, and a number
    /// above its maximum is lowered.
    record Copied() implements Treatment {}

    /// Implemented by code, which takes the value from [EtcdFlags].
    record Translated() implements Treatment {}

    /// An earlier name of the flag `current`.
    record Renamed(String current) implements Treatment {}

    /// Has no meaning here, which the log says in one line.
    record Ignored(String reason) implements Treatment {}

    /// Running without it would change safety or semantics, so the member does not start, unless
    /// the value means "off".
    record Refused(String alternative) implements Treatment {}

    /// Treated as by etcd 3.6, which removed it: refused on the command line, and a warning as a
    /// variable or in a file. Many configurations carry it along without needing it.
    record Removed(String alternative) implements Treatment {}

    static EtcdFlag copied(String name, EtcdValueType type) {
        return new EtcdFlag(name, type, new Copied());
    }

    static EtcdFlag translated(String name, EtcdValueType type) {
        return new EtcdFlag(name, type, new Translated());
    }

    static EtcdFlag renamed(String name, EtcdValueType type, String current) {
        return new EtcdFlag(name, type, new Renamed(current));
    }

    /// A flag that lost its prefix `experimental-` in etcd 3.6.
    static EtcdFlag graduated(String name, EtcdValueType type) {
        return renamed(name, type, name.substring("experimental-".length()));
    }

    static EtcdFlag ignored(String name, EtcdValueType type, String reason) {
        return new EtcdFlag(name, type, new Ignored(reason));
    }

    static EtcdFlag refused(String name, EtcdValueType type, String alternative) {
        return new EtcdFlag(name, type, new Refused(alternative));
    }

    static EtcdFlag removed(String name, EtcdValueType type, String alternative) {
        return new EtcdFlag(name, type, new Removed(alternative));
    }

    /// What the flag does here, for the help and the documentation.
    String description() {
        return switch (treatment) {
            case Copied _, Translated _ -> {
                var setting = Settings.ofEtcdFlag(name);
                yield setting == null || setting.isInternal() ? "implemented" : "sets " + setting;
            }
            case Renamed(var current) -> "the same as --" + current;
            case Ignored(var reason) -> "no effect: " + reason;
            case Refused(var alternative) -> "refused unless off: " + alternative;
            case Removed(var alternative) ->
                    "refused on the command line unless off, elsewhere a warning: " + alternative;
        };
    }

    /// The environment variable that sets this flag.
    String variable() {
        return VARIABLE_PREFIX + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
