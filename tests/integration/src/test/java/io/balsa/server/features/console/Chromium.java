package io.balsa.server.features.console;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// A headless Chromium that can resolve no host but this machine.
final class Chromium implements AutoCloseable {
    static final JsonMapper JSON = JsonMapper.builder().build();

    private static final List<String> NAMES =
            List.of("chromium", "chromium-browser", "google-chrome");
    private static final String ADDRESS = "DevTools listening on ";

    /// Each of these costs CPU time at the start or for each tab.
    private static final String UNUSED_FEATURES =
            String.join(
                    ",",
                    "AutofillServerCommunication",
                    "InitialWebUI",
                    "OptimizationHints",
                    "PreloadTopChromeWebUI",
                    "SpareRendererForSitePerProcess",
                    "Translate",
                    "WebUIOmniboxAimPopup",
                    "WebUIOmniboxPopup");

    private final HttpClient http = HttpClient.newHttpClient();
    private final List<String> tabs = new ArrayList<>();
    private final Path profile;
    private final Process process;
    private final URI address;

    /// Starts the one that is installed, if there is one.
    static Optional<Chromium> start() throws IOException {
        var executable = executable();
        return executable.isEmpty()
                ? Optional.empty()
                : Optional.of(new Chromium(executable.get()));
    }

    private Chromium(Path executable) throws IOException {
        profile = Files.createTempDirectory("balsa-browser-");
        process =
                new ProcessBuilder(
                                executable.toString(),
                                "--headless=new",
                                "--no-sandbox", // Tests may run as root.
                                "--disable-gpu",
                                "--disable-dev-shm-usage",
                                "--disable-background-networking",
                                "--disable-component-update",
                                "--disable-extensions",
                                "--no-first-run",
                                "--kiosk",
                                "--renderer-process-limit=1",
                                "--disable-site-isolation-trials",
                                "--disable-features=" + UNUSED_FEATURES,
                                "--host-resolver-rules=MAP * ~NOTFOUND , EXCLUDE 127.0.0.1",
                                "--remote-debugging-port=0",
                                "--user-data-dir=" + profile,
                                "about:blank")
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();
        var output = process.errorReader();
        var line = output.readLine();
        while (line != null && !line.startsWith(ADDRESS)) {
            line = output.readLine();
        }
        if (line == null) {
            throw new IOException("Chromium exited immediately");
        }
        address = URI.create(line.substring(ADDRESS.length()).replaceFirst("^ws:", "http:"));
        Thread.startVirtualThread(() -> output.lines().forEach(_ -> {}));
    }

    private static Optional<Path> executable() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .flatMap(directory -> NAMES.stream().map(name -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// Opens a page in a tab of its own, in a session that shares nothing with other pages.
    BrowserPage open(URI target) throws Exception {
        JsonNode tab = JSON.readTree(command("PUT", "/json/new?about:blank"));
        tabs.add(tab.get("id").asString());
        var page = new BrowserPage(http, URI.create(tab.get("webSocketDebuggerUrl").asString()));
        page.go(target);
        return page;
    }

    private String command(String method, String path) throws Exception {
        var request =
                HttpRequest.newBuilder(address.resolve(path))
                        .method(method, BodyPublishers.noBody())
                        .build();
        return http.send(request, BodyHandlers.ofString()).body();
    }

    /// Closes all pages.
    void closePages() throws Exception {
        for (var tab : tabs) {
            command("GET", "/json/close/" + tab);
        }
        tabs.clear();
    }

    @Override
    public void close() throws IOException {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().onExit().orTimeout(30, TimeUnit.SECONDS).join();
        http.shutdownNow();
        delete(profile);
    }

    /// Parts of the browser may still be writing when it has ended.
    private static void delete(Path directory) throws IOException {
        try (var paths = Files.walk(directory)) {
            paths.sorted(Comparator.reverseOrder()).forEach(path -> path.toFile().delete());
        } catch (java.io.UncheckedIOException _) {
            // The system deletes temporary files in time.
        }
    }
}
