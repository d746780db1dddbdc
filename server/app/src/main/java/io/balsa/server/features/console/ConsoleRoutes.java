package io.balsa.server.features.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedStage;

import io.balsa.raft.model.MemberId;
import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.api.binding.Json;
import io.balsa.server.kernel.codec.Sha256;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.port.http.BadRequest;
import io.balsa.server.port.http.HttpMethod;
import io.balsa.server.port.http.HttpRequest;
import io.balsa.server.port.http.HttpResponse;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.toml.TomlMapper;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/// Serves the console's files under `/console/`.
///
/// The content security policy lets the page load files from and send requests to this member only.
/// It forbids inline scripts and styles, so a value that contains HTML cannot run, and it forbids
/// framing.
public final class ConsoleRoutes {
    private static final String INDEX = "index.html";
    private static final String SETTINGS = "settings.json";

    /// A JSDoc comment at the start of a line.
    private static final Pattern DOCUMENTATION = Pattern.compile("(?ms)^ */\\*\\*.*?\\*/");

    /// An import of a package, such as `@codemirror/view`, which a browser cannot resolve.
    private static final Pattern PACKAGE_IMPORT =
            Pattern.compile("(?m)^(import .* from )'@?(\\w.*)'");

    /// The files in this package, except for [#SETTINGS].
    static final List<String> OWN_FILES =
            List.of(
                    INDEX,
                    "access.js",
                    "actions.js",
                    "activity.js",
                    "api.js",
                    "audit.js",
                    "backups.js",
                    "bytes.js",
                    "charts.js",
                    "chinese.js",
                    "code.js",
                    "codemirror.js",
                    "components.js",
                    "diff.js",
                    "editor.js",
                    "entry.js",
                    "events.js",
                    "formats.js",
                    "history.js",
                    "i18n.js",
                    "icon.svg",
                    "icons.js",
                    "keys.js",
                    "leases.js",
                    "libraries.js",
                    "locks.js",
                    "main.js",
                    "measurements.js",
                    "members.js",
                    "overview.js",
                    "permissions.js",
                    "prefixes.js",
                    "queues.js",
                    "restore.js",
                    "router.js",
                    "services.js",
                    "storage.js",
                    "style.css",
                    "times.js",
                    "transaction.js",
                    "transfer.js",
                    "tree.js",
                    "watch.js");

    /// Third-party files, by name. A package's module is named after its WebJar.
    static final Map<String, String> LIBRARIES =
            Map.ofEntries(
                    webjar("codemirror__commands.js", "codemirror__commands/6.10.4/dist/index.js"),
                    webjar(
                            "codemirror__json.js",
                            "codemirror__legacy-modes/6.5.1/mode/javascript.js"),
                    webjar("codemirror__language.js", "codemirror__language/6.12.4/dist/index.js"),
                    webjar("codemirror__state.js", "codemirror__state/6.7.1/dist/index.js"),
                    webjar("codemirror__toml.js", "codemirror__legacy-modes/6.5.1/mode/toml.js"),
                    webjar("codemirror__view.js", "codemirror__view/6.43.7/dist/index.js"),
                    webjar("codemirror__yaml.js", "codemirror__legacy-modes/6.5.1/mode/yaml.js"),
                    webjar("crelt.js", "crelt/1.0.7/index.js"),
                    webjar("js-yaml.js", "js-yaml/4.3.3/dist/js-yaml.mjs"),
                    webjar("lezer__common.js", "lezer__common/1.5.2/dist/index.js"),
                    webjar("lezer__highlight.js", "lezer__highlight/1.2.3/dist/index.js"),
                    webjar(
                            "marijn__find-cluster-break.js",
                            "marijn__find-cluster-break/1.0.3/src/index.js"),
                    webjar("style-mod.js", "style-mod/4.1.3/src/style-mod.js"),
                    webjar("uplot.css", "uplot/1.6.30/dist/uPlot.min.css"),
                    webjar("uplot.js", "uplot/1.6.30/dist/uPlot.iife.min.js"),
                    webjar("w3c-keyname.js", "w3c-keyname/2.2.8/index.js"),
                    Map.entry(
                            "preact.js",
                            "/META-INF/resources/_static/htm/3.1.1/preact/standalone.module.js"));

    private static final Map<String, String> CONTENT_TYPES =
            Map.of(
                    "html", "text/html; charset=utf-8",
                    "js", "text/javascript; charset=utf-8",
                    "css", "text/css; charset=utf-8",
                    "svg", "image/svg+xml");

    private final Map<String, CompletableFuture<ConsoleFile>> files = new ConcurrentHashMap<>();
    private final Executor loader;

    /// A hash of all files; unknown until the page is first requested.
    private final AtomicReference<String> version = new AtomicReference<>("unknown");

    /// What the page is told about the member that serves it.
    public record Settings(ConsoleMode mode, String cluster, MemberId member) {}

    private ConsoleRoutes(Settings settings, Executor loader) {
        this.loader = loader;
        var json =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("changes", settings.mode == ConsoleMode.ON)
                        .put("cluster", settings.cluster)
                        .put("member", settings.member.toString())
                        .toString();
        files.put(
                SETTINGS,
                CompletableFuture.completedFuture(
                        ConsoleFile.of("application/json", json.getBytes(UTF_8))));
    }

    private static Map.Entry<String, String> webjar(String name, String path) {
        return Map.entry(name, "/META-INF/resources/webjars/" + path);
    }

    /// Adds the console's routes.
    ///
    /// @param loader reads and compresses a file on its first request, off the event loop
    public static void addTo(HttpApi routes, Settings settings, Executor loader) {
        if (settings.mode == ConsoleMode.OFF) {
            return;
        }
        var console = new ConsoleRoutes(settings, loader);
        routes.on(HttpMethod.POST, "/console/toml", new TomlCheck());
        routes.onHandler(HttpMethod.GET, "/", _ -> redirect("console/"));
        routes.onHandler(HttpMethod.GET, "/console", _ -> redirect("console/"));
        routes.onHandler(HttpMethod.GET, "/console/{+file}", console::file);
    }

    /// The target is relative, so it also works behind a proxy that adds a path prefix.
    private static CompletionStage<HttpResponse> redirect(String target) {
        return completedStage(
                new HttpResponse(302, Map.of("location", target), ByteBuffer.allocate(0)));
    }

    private CompletionStage<HttpResponse> file(HttpRequest request) {
        var path = request.variable("file");
        var directory = path.substring(0, path.indexOf('/') + 1);
        var name = path.equals(directory) ? INDEX : path.substring(directory.length());
        if (!OWN_FILES.contains(name) && !LIBRARIES.containsKey(name) && !name.equals(SETTINGS)) {
            return completedStage(HttpResponse.error(404, "the console has no file " + name));
        }
        var isImmutable = directory.equals(version.get() + "/");
        return files.computeIfAbsent(
                        name, _ -> CompletableFuture.supplyAsync(() -> load(name), loader))
                .thenApply(file -> secured(file.response(request, isImmutable)));
    }

    private ConsoleFile load(String name) {
        var type = CONTENT_TYPES.get(name.substring(name.lastIndexOf('.') + 1));
        var content = name.endsWith(".js") ? forBrowser(read(name)) : read(name);
        return ConsoleFile.of(String.valueOf(type), name.equals(INDEX) ? linked(content) : content);
    }

    /// Resolves imports, and strips JSDoc comments to save bytes. Line numbers are preserved, so
    /// that browser errors point at the right source line.
    private static byte[] forBrowser(byte[] script) {
        var resolved =
                PACKAGE_IMPORT
                        .matcher(new String(script, UTF_8))
                        .replaceAll(found ->
                                "$1'./%s.js'".formatted(found.group(2).replace("/", "__")));
        return DOCUMENTATION
                .matcher(resolved)
                .replaceAll(comment -> comment.group().replaceAll("[^\n]", ""))
                .getBytes(UTF_8);
    }

    /// Points the page's links at a directory named after the hash of all files, so that browsers
    /// can cache them indefinitely without revalidation.
    private byte[] linked(byte[] page) {
        var all = new ByteArrayOutputStream();
        Stream.concat(OWN_FILES.stream(), LIBRARIES.keySet().stream().sorted())
                .forEach(name -> all.writeBytes(read(name)));
        version.set(ConsoleFile.tag(all.toByteArray()));
        return new String(page, UTF_8)
                .replace("\"version/", "\"%s/".formatted(version))
                .getBytes(UTF_8);
    }

    private static byte[] read(String name) {
        var resource = LIBRARIES.getOrDefault(name, name);
        try (var in = ConsoleRoutes.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("missing class path resource " + resource);
            }
            return in.readAllBytes();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static HttpResponse secured(HttpResponse response) {
        var policy =
                """
                default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; \
                connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'\
                """;
        return response.with("content-security-policy", policy)
                .with("x-content-type-options", "nosniff")
                .with("x-frame-options", "DENY")
                .with("referrer-policy", "no-referrer")
                .with("cross-origin-opener-policy", "same-origin");
    }

    /// A console file in memory, both plain and gzipped.
    ///
    /// @param tag the entity tag, which changes with the content (RFC 9110 §8.8.3)
    record ConsoleFile(String contentType, String tag, ByteBuffer plain, ByteBuffer compressed) {
        private static final int TAG_BYTES = 12;

        static ConsoleFile of(String contentType, byte[] content) {
            return new ConsoleFile(
                    contentType,
                    tag(content),
                    ByteBuffer.wrap(content),
                    ByteBuffer.wrap(compressed(content)));
        }

        /// @param isImmutable whether the browser may cache it indefinitely instead of revalidating
        ///   it
        HttpResponse response(HttpRequest request, boolean isImmutable) {
            var takesCompressed = request.header("accept-encoding").orElse("").contains("gzip");
            var body = takesCompressed ? compressed : plain;
            // Each encoding needs its own entity tag.
            var ownTag = takesCompressed ? "\"%s-gzip\"".formatted(tag) : "\"%s\"".formatted(tag);
            var caching = isImmutable ? "max-age=31536000, immutable" : "no-cache";
            var headers =
                    Map.of("etag", ownTag, "cache-control", caching, "vary", "accept-encoding");
            if (request.header("if-none-match").orElse("").contains(ownTag)) {
                return new HttpResponse(304, headers, ByteBuffer.allocate(0));
            }
            var response = new HttpResponse(200, headers, body).with("content-type", contentType);
            return takesCompressed ? response.with("content-encoding", "gzip") : response;
        }

        static String tag(byte[] content) {
            return HexFormat.of().formatHex(Sha256.digest().digest(content), 0, TAG_BYTES);
        }

        private static byte[] compressed(byte[] content) {
            var compressed = new ByteArrayOutputStream();
            try (var out = new GZIPOutputStream(compressed)) {
                out.write(content);
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            return compressed.toByteArray();
        }
    }

    /// What the web console offers.
    public enum ConsoleMode {
        ON,
        /// Shows everything but offers no changes. This is a convenience, not a protection: the
        /// APIs still allow whatever a user's roles permit.
        READ_ONLY,
        /// There is no console.
        OFF
    }

    /// `POST /console/toml` with `{"text":"…"}`: validates TOML for the editor, with the parser
    /// that reads the configuration. The response is `{}`, or `{"problem":"…","line":3}`.
    static final class TomlCheck implements HttpApi.Route {
        /// The parser's time and memory grow with the text.
        private static final int CHARACTERS_MAX = 64 << 10;

        @Override
        public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
            var fields = Json.fields(request.body());
            var text = fields.text("text");
            fields.finish();
            if (text.length() > CHARACTERS_MAX) {
                throw new BadRequest(
                        "\"text\" is limited to %d characters".formatted(CHARACTERS_MAX));
            }
            return Request.of(
                    call -> call.compute(() -> Json.response(200, body -> check(text, body))));
        }

        private static void check(String text, ObjectNode body) {
            try {
                var _ = new TomlMapper().readTree(text);
            } catch (JacksonException invalid) {
                body.put("problem", invalid.getOriginalMessage());
                if (invalid.getLocation() != null) {
                    body.put("line", invalid.getLocation().getLineNr());
                }
            }
        }
    }
}
