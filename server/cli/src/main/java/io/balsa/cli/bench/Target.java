package io.balsa.cli.bench;

import io.balsa.cli.member.ConnectionSettings;
import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.client.ClientOptions.Login;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// A cluster to measure.
record Target(
        String name, List<Endpoint> endpoints, ConnectionSecurity security, @Nullable Login login) {
    /// Reads `NAME=endpoint,endpoint,NAME=endpoint,…`: a word with `=` begins the next target.
    ///
    /// @param settings the certificates and the user for all targets
    /// @throws CommandLineFailure if the text is invalid; the message says why
    static List<Target> parseAll(String text, ConnectionSettings settings) {
        var targets = new ArrayList<Target>();
        for (var target : text.split(",(?=[^,]*=)", -1)) {
            var equals = target.indexOf('=');
            if (equals <= 0) {
                throw CommandLineFailure.usage(
                        "'%s' should be NAME=endpoint,endpoint,NAME=endpoint,…".formatted(text));
            }
            var own = settings.at("--interleave", target.substring(equals + 1));
            var name = target.substring(0, equals);
            targets.add(new Target(name, own.endpoints(), own.security(), settings.login()));
        }
        return targets;
    }
}
