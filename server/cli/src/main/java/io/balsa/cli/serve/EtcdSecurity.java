package io.balsa.cli.serve;

import io.balsa.cli.terminal.CommandLineFailure;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Translates etcd's security flags, except those for TLS. None is ignored silently.
final class EtcdSecurity {
    /// A flag for which Balsa has no setting.
    ///
    /// @param isMet whether Balsa is at least as strict as the given value
    private record Fixed(String flag, Predicate<String> isMet, String reason) {}

    private static final List<Fixed> FIXED =
            List.of(
                    new Fixed(
                            "auth-token",
                            "simple"::equals,
                            "tokens are signed with a key that the cluster creates"),
                    new Fixed(
                            "auth-token-ttl",
                            ttl -> ttl.matches("\\d{1,18}") && Long.parseLong(ttl) >= 300,
                            "tokens expire after 300 seconds"));

    private final EtcdFlags flags;
    private final Map<String, String> settings;
    private final List<String> notes;

    /// Consumes its flags from `flags`, and adds to `settings` and `notes`.
    EtcdSecurity(EtcdFlags flags, Map<String, String> settings, List<String> notes) {
        this.flags = flags;
        this.settings = settings;
        this.notes = notes;
    }

    /// The flags that do not belong to a port's certificates.
    void restrictions() {
        for (var fixed : FIXED) {
            var value = flags.take(fixed.flag, "");
            if (value.isEmpty()) {
                continue;
            }
            if (!fixed.isMet.test(value)) {
                throw CommandLineFailure.usage(
                        "--%s: not supported as given: %s".formatted(fixed.flag, fixed.reason));
            }
            notes.add("--%s has no effect: %s".formatted(fixed.flag, fixed.reason));
        }
    }
}
