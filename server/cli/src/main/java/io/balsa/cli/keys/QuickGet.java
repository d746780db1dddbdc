package io.balsa.cli.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.cli.member.ConnectionOptions;
import io.balsa.client.Endpoint;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/// `balsa get KEY` as scripts call it, with one linearizable read over HTTP. To load the command
/// line's library and gRPC would take twice as long as all the rest.
///
/// It knows one case: no option but the endpoints, the first member answers at once, and the value
/// is plain text. All else, each error too, is left to [GetCommand]. A read can be repeated.
public final class QuickGet {
    private static final int PATIENCE_MILLIS = 250;
    private static final int ANSWER_BYTES_MAX = 64 << 10;
    private static final Pattern ANSWER =
            Pattern.compile("(?s)HTTP/1.1 200 .*?\r\n\r\n\\{\"value\":\"([^\"]*)\"}\\s*");
    private static final Pattern PLAIN_TEXT = Pattern.compile("[ -~\n]*");

    private QuickGet() {}

    /// The value that these arguments of `balsa` ask for; null if the whole command must run.
    public static @Nullable String value(List<String> arguments) {
        var words = new ArrayList<>(arguments);
        var endpoints = ConnectionOptions.DEFAULT;
        var option = Math.max(words.indexOf("-e"), words.indexOf("--endpoints"));
        if (option > 0 && option + 1 < words.size()) {
            words.remove(option);
            endpoints = words.remove(option);
        }
        if (words.size() != 2
                || !words.getFirst().equals("get")
                || !words.getLast().matches("[^-@].*")
                || System.getenv("BALSA_USER") != null) {
            return null;
        }
        try {
            var members = new ArrayList<Endpoint>();
            for (var endpoint : endpoints.split(",", -1)) {
                members.add(Endpoint.parse(endpoint));
            }
            return valueIn(ask(members.getFirst(), words.getLast()));
        } catch (IOException | IllegalArgumentException _) {
            return null;
        }
    }

    /// Not with Java's HTTP client, which loads as much as gRPC.
    private static String ask(Endpoint member, String key) throws IOException {
        var path = "/kv/" + URLEncoder.encode(key, UTF_8).replace("+", "%20");
        var request =
                "GET " + path + " HTTP/1.1\r\nHost: " + member + "\r\nConnection: close\r\n\r\n";
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(member.host(), member.port()), PATIENCE_MILLIS);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readNBytes(ANSWER_BYTES_MAX), ISO_8859_1);
        }
    }

    private static @Nullable String valueIn(String answer) {
        var found = ANSWER.matcher(answer);
        if (!found.matches()) {
            return null;
        }
        var value = new String(Base64.getDecoder().decode(found.group(1)), ISO_8859_1);
        return PLAIN_TEXT.matcher(value).matches() ? value : null;
    }
}
