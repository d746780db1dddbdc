package io.balsa.cli.tls;

import io.balsa.cli.terminal.CommandLineFailure;

import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.util.IPAddress;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A member or a client that gets certificates.
///
/// @param name the common name, and the name of its directory
/// @param hosts the host names and IP addresses of a member; empty for a client
public record Subject(String name, List<String> hosts) {
    /// RFC 5280 limits a common name to 64 characters.
    private static final Pattern NAME = Pattern.compile("\\w[\\w.@-]{0,63}");

    /// The last label is not a number, so that a mistyped IP address is no host name.
    private static final Pattern HOST_NAME =
            Pattern.compile("(?=.{1,253}$)(\\*\\.)?([\\w-]{1,63}\\.)*(?!\\d+$)[\\w-]{1,63}");

    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "::1");

    /// Validates the names.
    ///
    /// @throws CommandLineFailure if the name or a host is invalid
    public Subject {
        if (!NAME.matcher(name).matches()) {
            throw CommandLineFailure.usage(
                    "\"%s\" is not a valid name: use up to 64 letters, digits and _.@-"
                            .formatted(name));
        }
        for (var host : hosts) {
            if (!IPAddress.isValid(host) && !HOST_NAME.matcher(host).matches()) {
                throw CommandLineFailure.usage(
                        "\"%s\" is not a host name or an IP address: omit any scheme and port"
                                .formatted(host));
            }
        }
    }

    /// Parses `NAME=HOST,…`, or `NAME` for a member whose name is its host. Adds the loopback
    /// addresses, for commands that run on the member's machine.
    public static Subject member(String text) {
        var parts = text.split("=", 2);
        var given = Stream.of(parts[parts.length - 1].split(",", -1));
        return new Subject(parts[0], Stream.concat(given, LOOPBACK.stream()).distinct().toList());
    }

    /// A client that authenticates as `user`.
    static Subject client(String user) {
        return new Subject(user, List.of());
    }

    boolean isMember() {
        return !hosts.isEmpty();
    }

    GeneralName[] alternativeNames() {
        return hosts.stream()
                .map(host ->
                        new GeneralName(
                                IPAddress.isValid(host)
                                        ? GeneralName.iPAddress
                                        : GeneralName.dNSName,
                                host))
                .toArray(GeneralName[]::new);
    }
}
