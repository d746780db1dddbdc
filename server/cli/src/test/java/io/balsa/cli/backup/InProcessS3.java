package io.balsa.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/// An S3 server with one bucket, on loopback. It checks no signatures, lists two names per page,
/// and demands a checksum of each upload, as under an Object Lock. As in Amazon's buckets with
/// versions, a deletion succeeds even if the object is locked, and only hides it.
final class InProcessS3 implements AutoCloseable {
    private static final String BUCKET = "/bucket";
    private static final int PAGE_NAMES = 2;

    private final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    private final Map<String, Map<String, String>> headers = new ConcurrentHashMap<>();
    private final HttpServer server;

    InProcessS3() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(BUCKET, this::serve);
        server.start();
    }

    String url(String path) {
        return "s3:/%s/%s?endpoint=http://127.0.0.1:%d"
                .formatted(BUCKET, path, server.getAddress().getPort());
    }

    NavigableMap<String, byte[]> objects() {
        return objects;
    }

    void retain(String key, Instant until) {
        headers.put(key, Map.of("x-amz-object-lock-retain-until-date", until.toString()));
    }

    void hold(String key) {
        headers.put(key, Map.of("x-amz-object-lock-legal-hold", "ON"));
    }

    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            var key =
                    exchange.getRequestURI()
                            .getPath()
                            .substring(BUCKET.length())
                            .replaceFirst("^/", "");
            var body = exchange.getRequestBody().readAllBytes();
            switch (exchange.getRequestMethod()) {
                case "PUT" -> {
                    var hasChecksum = exchange.getRequestHeaders().containsKey("Content-MD5");
                    if (hasChecksum) {
                        objects.put(key, body);
                    }
                    exchange.sendResponseHeaders(hasChecksum ? 200 : 400, -1);
                }
                case "DELETE" -> {
                    objects.remove(key);
                    exchange.sendResponseHeaders(204, -1);
                }
                case "HEAD" -> {
                    headers.getOrDefault(key, Map.of()).forEach(exchange.getResponseHeaders()::add);
                    exchange.sendResponseHeaders(objects.containsKey(key) ? 200 : 404, -1);
                }
                default -> get(exchange, key);
            }
        }
    }

    private void get(HttpExchange exchange, String key) throws IOException {
        var content =
                key.isEmpty() ? list(exchange.getRequestURI().getRawQuery()) : objects.get(key);
        var body =
                content != null ? content : "<Error><Code>NoSuchKey</Code></Error>".getBytes(UTF_8);
        exchange.sendResponseHeaders(content != null ? 200 : 404, body.length);
        exchange.getResponseBody().write(body);
    }

    private byte[] list(String query) {
        var parameters = new HashMap<String, String>();
        for (var parameter : query.split("&", -1)) {
            var parts = parameter.split("=", 2);
            parameters.put(parts[0], parts.length < 2 ? "" : URLDecoder.decode(parts[1], UTF_8));
        }
        var prefix = parameters.getOrDefault("prefix", "");
        var after =
                parameters.getOrDefault(
                        "continuation-token", parameters.getOrDefault("start-after", ""));
        var names =
                objects.keySet().stream()
                        .filter(key -> key.startsWith(prefix))
                        .map(key ->
                                prefix + key.substring(prefix.length()).replaceFirst("/.*", "/"))
                        .filter(name -> name.compareTo(after) > 0)
                        .distinct()
                        .toList();
        var xml = new StringBuilder("<ListBucketResult>");
        for (var name : names.subList(0, Math.min(names.size(), PAGE_NAMES))) {
            xml.append(
                    name.endsWith("/")
                            ? "<CommonPrefixes><Prefix>" + name + "</Prefix></CommonPrefixes>"
                            : "<Contents><Key>" + name + "</Key></Contents>");
        }
        if (names.size() > PAGE_NAMES) {
            xml.append("<IsTruncated>true</IsTruncated><NextContinuationToken>")
                    .append(names.get(PAGE_NAMES - 1))
                    .append("</NextContinuationToken>");
        }
        return xml.append("</ListBucketResult>").toString().getBytes(UTF_8);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
