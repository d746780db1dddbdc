package io.balsa.server.port.http;

import static java.util.concurrent.CompletableFuture.completedStage;

import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Rejects plaintext HTTP requests that may come from a web page, if this member does not know
/// their host name.
///
/// The owner of a domain can point it at this member after a browser has loaded a page from it (DNS
/// rebinding). The browser then treats the member as same-origin and lets the page use it; only the
/// `Host` header reveals the attack. With TLS, the browser detects it, because the certificate is
/// for another name.
///
/// Names that cannot be registered on the internet need no configuration. This includes Kubernetes
/// Service names.
///
/// @param configured lower-case names, patterns such as `*.example.com`, or `*` for all
/// @param members the members' host names
/// @param isExempt selects the paths that any page may read, such as those of health checks
public record AllowedHosts(
        HttpHandler handler,
        Set<String> configured,
        Supplier<Set<String>> members,
        Predicate<String> isExempt)
        implements HttpHandler {

    /// IP addresses, names without a dot, and domains that are reserved for private use.
    private static final Pattern PRIVATE =
            Pattern.compile("[0-9.]+|\\[.*]|[^.]*|.*\\.(localhost|svc|local|internal|home\\.arpa)");

    private static final Pattern DOT_AND_PORT = Pattern.compile("\\.?(:[0-9]*)?$");

    @Override
    public CompletionStage<HttpResponse> handle(HttpRequest request) {
        var host =
                DOT_AND_PORT
                        .matcher(request.header("host").orElse("").toLowerCase(Locale.ROOT))
                        .replaceFirst("");
        if (request.connection().session() != null || isAllowed(host) || isHarmless(request)) {
            return handler.handle(request);
        }
        var message =
                ("this member does not know the host name %s, which could be a DNS rebinding"
                                + " attack: add it to http.allowed_hosts, or use TLS")
                        .formatted(host);
        return completedStage(HttpResponse.error(421, message));
    }

    /// A browser names its page's origin unless the method is `GET` or `HEAD` (Fetch Standard
    /// §3.2). With these methods, a page cannot be told from a program. Some WebSocket libraries
    /// name the server as their origin. But they send no `User-Agent`, which a page cannot leave
    /// out.
    private boolean isHarmless(HttpRequest request) {
        var isRead = request.method() == HttpMethod.GET; // Also for HEAD.
        var isLibrary =
                request.header("upgrade").isPresent() && request.header("user-agent").isEmpty();
        return (isLibrary || request.header("origin").isEmpty())
                && (!isRead || isExempt.test(request.target().path()));
    }

    private boolean isAllowed(String host) {
        return PRIVATE.matcher(host).matches()
                || configured.stream()
                        .anyMatch(allowed ->
                                allowed.startsWith("*")
                                        ? host.endsWith(allowed.substring(1))
                                        : host.equals(allowed))
                || members.get().stream().anyMatch(host::equalsIgnoreCase);
    }

    @Override
    public HttpResponse rejected(HttpResponse rejection) {
        return handler.rejected(rejection);
    }
}
