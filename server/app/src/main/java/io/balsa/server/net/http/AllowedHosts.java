package io.balsa.server.net.http;

import static java.util.concurrent.CompletableFuture.completedStage;

import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Refuses plaintext HTTP requests for a host name that this member does not know.
///
/// Whoever owns a name can point it at this member after a browser has loaded a page of that name
/// (DNS rebinding). The browser then takes the member for the page's own site, and lets the page
/// use it. Only the header `Host` tells the difference. With TLS, the browser notices by itself,
/// because the certificate is for another name.
///
/// Names that nobody can own on the internet need no configuration. That includes those of
/// Kubernetes' Services.
///
/// @param configured names in lower case, patterns such as `*.example.com`, or `*` for all
/// @param members the host names of the members
/// @param isExempt may a request have any host? For health checks of load balancers
public record AllowedHosts(
        HttpHandler handler,
        Set<String> configured,
        Supplier<Set<String>> members,
        Predicate<HttpRequest> isExempt)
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
        if (request.connection().session() != null || isAllowed(host) || isExempt.test(request)) {
            return handler.handle(request);
        }
        var message =
                ("this member does not know the host name %s, which could be a DNS rebinding"
                                + " attack: add it to http.allowed_hosts, or use TLS")
                        .formatted(host);
        return completedStage(HttpResponse.error(421, message));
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
    public HttpResponse refused(HttpResponse refusal) {
        return handler.refused(refusal);
    }
}
