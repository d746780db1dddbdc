package io.balsa.server.main.config;

import io.balsa.server.kernel.membership.Address;
import io.balsa.server.setting.SettingType;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A URL to listen on, in one of etcd's forms: `http://10.0.0.1:2379`, `https://[::1]:2379`,
/// `unix:///run/balsa.sock`, or `unixs://localhost:2379`, which is a file of that name in the
/// working directory.
///
/// @param location `host:port`, or the path of a Unix socket
public record ListenUrl(Scheme scheme, String location) {
    /// Not `java.net.URI`, which finds no host in a name with an underscore.
    private static final Pattern URL =
            Pattern.compile("(?i)(https?(?=://)|unixs?):(?://)?+(.+?)/?");

    /// The kind of socket, and whether it has TLS.
    public enum Scheme {
        HTTP,
        HTTPS,
        UNIX,
        UNIXS,

        /// A plain `host:port` in a setting, which has TLS if the port has a certificate.
        NONE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Reads one URL.
    ///
    /// @throws IllegalArgumentException if `text` is invalid; the message gives the syntax
    public static ListenUrl parse(String text) {
        var match = URL.matcher(text);
        if (!match.matches()) {
            throw invalid(text);
        }
        var scheme = Scheme.valueOf(match.group(1).toUpperCase(Locale.ROOT));
        var url = new ListenUrl(scheme, match.group(2));
        try {
            return url.isUnix() ? url : of(url.address(), url.isTls());
        } catch (IllegalArgumentException _) {
            throw invalid(text);
        }
    }

    /// An item of a setting: a URL, or `host:port`.
    static ListenUrl ofLiteral(Object literal) {
        if (literal instanceof ListenUrl url) {
            return url;
        }
        var text = SettingType.TEXT.parser().apply(literal);
        return text.contains("/") || URL.matcher(text).matches()
                ? parse(text)
                : new ListenUrl(Scheme.NONE, Address.parse(text).toString());
    }

    static boolean isValid(String text) {
        try {
            var _ = parse(text);
            return true;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// The URLs, separated by commas.
    public static String join(List<ListenUrl> urls) {
        return urls.stream().map(ListenUrl::toString).collect(Collectors.joining(","));
    }

    private static IllegalArgumentException invalid(String text) {
        return new IllegalArgumentException(
                ("invalid URL \"%s\": expected http://host:port, https://host:port, unix://path or"
                                + " unixs://path")
                        .formatted(text));
    }

    /// The URL of a TCP port.
    public static ListenUrl of(Address address, boolean isTls) {
        return new ListenUrl(isTls ? Scheme.HTTPS : Scheme.HTTP, address.toString());
    }

    /// This URL, with a scheme if it has none.
    ListenUrl orElse(boolean isTls) {
        return scheme == Scheme.NONE ? of(address(), isTls) : this;
    }

    ListenUrl withPort(int port) {
        return isUnix() ? this : new ListenUrl(scheme, address().withPort(port).toString());
    }

    public boolean isTls() {
        return scheme == Scheme.HTTPS || scheme == Scheme.UNIXS;
    }

    public boolean isUnix() {
        return scheme == Scheme.UNIX || scheme == Scheme.UNIXS;
    }

    /// The host and the port.
    ///
    /// @throws IllegalArgumentException for a Unix socket whose name is not `host:port`
    public Address address() {
        return Address.parse(location);
    }

    /// Whether listening on this URL also accepts the connections to `other`, whatever the schemes.
    /// Decides by the text alone, without a DNS lookup.
    boolean covers(ListenUrl other) {
        if (isUnix() || other.isUnix()) {
            return isUnix() == other.isUnix() && location.equals(other.location);
        }
        var port = address().port();
        return port != 0
                && port == other.address().port()
                && (address().isWildcard() || host().equals(other.host()));
    }

    boolean isSameSocket(ListenUrl other) {
        return covers(other) && other.covers(this);
    }

    private String host() {
        var host = address().host();
        return host.equals("localhost") ? "127.0.0.1" : host;
    }

    @Override
    public String toString() {
        return scheme == Scheme.NONE ? location : scheme + "://" + location;
    }
}
