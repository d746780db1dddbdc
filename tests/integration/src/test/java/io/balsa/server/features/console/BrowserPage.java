package io.balsa.server.features.console;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// A page in [Chromium], driven by its visible text as a user would. Uses the DevTools protocol.
final class BrowserPage implements WebSocket.Listener {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int CONTROL = 2;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /// Finds visible elements: a button or link by its text or label, and a field by its label.
    /// While a dialog is open, searches only inside it.
    private static final String FINDERS =
            """
            const seen = element => element.checkVisibility();
            const last = list => [...list].filter(seen).at(-1);
            const window = () => document.querySelector('dialog[open]') ?? document;
            const buttons = () => [...window().querySelectorAll('a, button, summary')];
            const nameOf = element => element.getAttribute('aria-label') ?? element.textContent;
            const named = text => last(buttons().filter(each => nameOf(each).trim() === text));
            const labelOf = element => element.getAttribute('aria-label')
                ?? element.closest('label')?.querySelector('span')?.textContent
                ?? element.closest('label')?.textContent ?? '';
            const editors = () => [...window().querySelectorAll('.editor')]
                .flatMap(host => host.shadowRoot?.querySelector('[role=textbox]') ?? []);
            const fields = () => [...window().querySelectorAll('input, textarea, select')]
                .concat(editors());
            const field = label => last(fields().filter(each => labelOf(each).trim() === label));
            const text = () => [document.body, ...editors()]
                .map(each => each.innerText).join('\\n');
            """;

    private final WebSocket socket;
    private final StringBuilder partial = new StringBuilder();
    private final AtomicInteger lastId = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JsonNode>> waiting = new ConcurrentHashMap<>();
    private final List<String> errors = new CopyOnWriteArrayList<>();

    BrowserPage(HttpClient http, URI address) throws Exception {
        socket = http.newWebSocketBuilder().buildAsync(address, this).get(60, TimeUnit.SECONDS);
        send("Page.enable", Map.of());
        send("Runtime.enable", Map.of());
        send("Log.enable", Map.of());
    }

    @Override
    public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
        partial.append(part);
        if (isLast) {
            try {
                onMessage(Chromium.JSON.readTree(partial.toString()));
            } catch (JacksonException broken) {
                errors.add(broken.toString());
            }
            partial.setLength(0);
        }
        from.request(1);
        return CompletableFuture.completedFuture(null);
    }

    private void onMessage(JsonNode message) {
        var completed = waiting.remove(message.path("id").asInt());
        if (completed != null) {
            completed.complete(message);
        }
        switch (message.path("method").asString()) {
            case "Runtime.exceptionThrown" ->
                    errors.add(message.at("/params/exceptionDetails").toString());
            case "Runtime.consoleAPICalled" -> errors.add(message.at("/params/args").toString());
            case "Log.entryAdded" -> {
                var entry = message.at("/params/entry");
                // Network errors from a stopped member are expected.
                if (entry.path("source").asString().equals("security")) {
                    errors.add(entry.toString());
                }
            }
            default -> {} // Nothing to remember.
        }
    }

    /// The page's errors: exceptions, and content security policy violations.
    List<String> errors() {
        return errors;
    }

    private JsonNode send(String method, Map<String, ?> parameters) throws Exception {
        var id = lastId.incrementAndGet();
        var reply = new CompletableFuture<JsonNode>();
        waiting.put(id, reply);
        ObjectNode request = Chromium.JSON.createObjectNode().put("id", id).put("method", method);
        request.set("params", Chromium.JSON.valueToTree(parameters));
        socket.sendText(request.toString(), true).get(60, TimeUnit.SECONDS);
        var result = reply.get(60, TimeUnit.SECONDS);
        if (result.has("error")) {
            throw new AssertionError(method + ": " + result);
        }
        return result.get("result");
    }

    void go(URI target) throws Exception {
        send("Page.navigate", Map.of("url", target.toString()));
    }

    /// The link to what the page shows now.
    URI link() throws Exception {
        return URI.create(evaluate("location.href").asString());
    }

    /// The value of an expression, which may use what [#FINDERS] defines.
    JsonNode evaluate(String expression) throws Exception {
        var result =
                send(
                        "Runtime.evaluate",
                        Map.of(
                                "expression",
                                "(async () => {%s return %s;})()".formatted(FINDERS, expression),
                                "awaitPromise",
                                true,
                                "returnByValue",
                                true));
        if (result.has("exceptionDetails")) {
            throw new AssertionError(expression + ": " + result.get("exceptionDetails"));
        }
        return result.at("/result/value");
    }

    /// Waits until an expression is true. Brings the page to the front, because background tabs do
    /// not render.
    void await(String expression) throws Exception {
        send("Page.bringToFront", Map.of());
        var start = System.nanoTime();
        while (!isTrue(expression)) {
            if (System.nanoTime() - start > TIMEOUT_NANOS) {
                throw new AssertionError(
                        "%s did not become true on this page:%n%s%n%s"
                                .formatted(expression, evaluate("text()").asString(), errors));
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /// Evaluation fails while the page is loading.
    private boolean isTrue(String expression) throws Exception {
        try {
            return evaluate("Boolean(document.body && (%s))".formatted(expression)).asBoolean();
        } catch (AssertionError _) {
            return false;
        }
    }

    /// Waits until the page shows this text.
    void awaitText(String text) throws Exception {
        await("text().includes(%s)".formatted(literal(text)));
    }

    /// Waits until the selector matches `count` elements.
    void awaitCount(String selector, int count) throws Exception {
        await("document.querySelectorAll(%s).length === %d".formatted(literal(selector), count));
    }

    /// Presses the button or link with this text, as soon as there is one. It takes one step,
    /// because the page may render again between two.
    void press(String name) throws Exception {
        await(
                "(it => it && !it.disabled && (it.click(), true))(named(%s))"
                        .formatted(literal(name)));
    }

    /// Replaces what is in the field with this label.
    void fill(String label, String text) throws Exception {
        var found = "field(%s)".formatted(literal(label));
        await(found);
        evaluate(found + ".focus()");
        send(
                "Input.dispatchKeyEvent",
                Map.of(
                        "type",
                        "keyDown",
                        "key",
                        "a",
                        "modifiers",
                        CONTROL,
                        "commands",
                        List.of("selectAll")));
        if (text.isEmpty()) {
            key("Delete");
        } else {
            send("Input.insertText", Map.of("text", text));
        }
        // Lets the page render what was typed.
        evaluate("await new Promise(requestAnimationFrame)");
    }

    /// Chooses the option with this text in the field with this label.
    void choose(String label, String option) throws Exception {
        var found = "field(%s)".formatted(literal(label));
        await(found);
        evaluate(
                """
                (field => {
                    field.value = [...field.options].find(option => option.text === %s).value;
                    field.dispatchEvent(new Event('change', {bubbles: true}));
                })(%s)\
                """
                        .formatted(literal(option), found));
    }

    /// Presses a key, such as `Tab` or `Enter`.
    void key(String name) throws Exception {
        var codes = Map.of("Tab", 9, "Enter", 13, "ArrowDown", 40, "Delete", 46);
        var text = name.equals("Enter") ? "\r" : "";
        var code = codes.getOrDefault(name, 0);
        for (var type : List.of("keyDown", "keyUp")) {
            send(
                    "Input.dispatchKeyEvent",
                    Map.of(
                            "type", type,
                            "key", name,
                            "code", name,
                            "text", type.equals("keyDown") ? text : "",
                            "windowsVirtualKeyCode", code));
        }
    }

    /// Makes these origins unreachable.
    void block(List<URI> origins) throws Exception {
        send("Network.enable", Map.of());
        var patterns = origins.stream().map(origin -> origin + "*").toList();
        send("Network.setBlockedURLs", Map.of("urls", patterns));
    }

    /// Chooses a file in the field with this label.
    void upload(String label, Path file) throws Exception {
        await("field(%s)".formatted(literal(label)));
        var expression = "(() => {%s return field(%s);})()".formatted(FINDERS, literal(label));
        var field = send("Runtime.evaluate", Map.of("expression", expression));
        send(
                "DOM.setFileInputFiles",
                Map.of(
                        "objectId",
                        field.at("/result/objectId").asString(),
                        "files",
                        List.of(file.toString())));
    }

    /// Clears the browser cache.
    void clearCache() throws Exception {
        send("Network.clearBrowserCache", Map.of());
    }

    /// Saves the page's downloads in this directory.
    void downloadTo(Path directory) throws Exception {
        send(
                "Page.setDownloadBehavior",
                Map.of("behavior", "allow", "downloadPath", directory.toString()));
    }

    /// Changes the window.
    ///
    /// @param theme `light` or `dark`
    void resize(int width, int height, String theme) throws Exception {
        send(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        send(
                "Emulation.setEmulatedMedia",
                Map.of(
                        "features",
                        List.of(Map.of("name", "prefers-color-scheme", "value", theme))));
    }

    /// Saves a screenshot as a PNG.
    void screenshot(Path file) throws Exception {
        var png = send("Page.captureScreenshot", Map.of("format", "png")).get("data").asString();
        Files.createDirectories(file.getParent());
        Files.write(file, Base64.getDecoder().decode(png));
    }

    static String literal(String text) {
        return Chromium.JSON.writeValueAsString(text);
    }
}
