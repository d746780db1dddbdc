package io.balsa.cli.serve;

import io.balsa.cli.terminal.CommandLineFailure;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Translates `--auth-token` and `--auth-token-ttl`.
///
/// @param settings receives the settings
/// @param notes receives notes for the log
record EtcdTokens(EtcdFlags flags, Map<String, String> settings, List<String> notes) {
    private static final String TTL = "auth.token_ttl_secs";

    void translate() {
        var parts = List.of(flags.take("auth-token", "simple").split(",", -1));
        var options = options(parts.subList(1, parts.size()));
        switch (parts.getFirst()) {
            case "simple" -> simple();
            case "jwt" -> jwt(options);
            case "" -> {
                notes.add("--auth-token is empty: unlike in etcd, users can log in and get tokens");
                simple();
            }
            default ->
                    throw invalid(
                            "use simple, or jwt,priv-key=FILE,sign-method=METHOD, not "
                                    + parts.getFirst());
        }
        options.keySet().forEach(name -> notes.add("--auth-token: " + name + " has no effect"));
    }

    private static Map<String, String> options(List<String> given) {
        var options = new LinkedHashMap<String, String>();
        for (var option : given) {
            var sides = option.split("=", -1);
            if (sides.length != 2 || options.put(sides[0], sides[1]) != null) {
                throw invalid("each option must be NAME=VALUE, and given once: " + option);
            }
        }
        return options;
    }

    private void simple() {
        var seconds = flags.take("auth-token-ttl", "0");
        if (!seconds.equals("0")) {
            settings.put(TTL, seconds);
        }
    }

    /// Removes the options that it knows.
    private void jwt(Map<String, String> options) {
        settings.put("auth.token", "jwt");
        if (!put(options.remove("sign-method"), "auth.jwt_sign_method")) {
            throw invalid("jwt needs a sign-method, such as RS256");
        }
        put(options.remove("priv-key"), "auth.jwt_private_key_file");
        put(options.remove("pub-key"), "auth.jwt_public_key_file");
        var ttl = options.remove("ttl");
        if (ttl != null && !ttl.isEmpty()) {
            try {
                var millis = EtcdValueType.parseDuration(ttl).toMillis();
                settings.put(TTL, String.valueOf(Math.ceilDiv(millis, 1_000)));
            } catch (IllegalArgumentException _) {
                throw invalid("ttl must be a duration, such as 10m, not " + ttl);
            }
        }
    }

    /// Returns whether there is a value.
    private boolean put(@Nullable String value, String key) {
        if (value == null || value.isEmpty()) {
            return false;
        }
        settings.put(key, value);
        return true;
    }

    private static CommandLineFailure invalid(String problem) {
        return CommandLineFailure.usage("--auth-token: " + problem);
    }
}
