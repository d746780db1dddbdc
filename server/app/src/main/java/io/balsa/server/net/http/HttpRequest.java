package io.balsa.server.net.http;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// A complete HTTP request with its body.
///
/// @param headers the headers by lower-case name; repeated ones are joined with a comma
/// @param variables the path variables, such as `key` in `/kv/{key}`; empty until [HttpRoutes] has
///   matched the route
/// @param body read-only by convention: call `duplicate()` before you move its position
/// @param connection the connection on which it arrived
public record HttpRequest(
        HttpMethod method,
        HttpTarget target,
        Map<String, String> headers,
        Map<String, String> variables,
        ByteBuffer body,
        HttpConnection connection) {

    /// The value of a header. The name is case-insensitive.
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT)));
    }

    /// The value of a query parameter.
    public Optional<String> parameter(String name) {
        return Optional.ofNullable(target.parameters().get(name));
    }

    /// The value of a path variable.
    ///
    /// @throws IllegalArgumentException if the route has no such variable
    public String variable(String name) {
        var value = variables.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the route has no {%s}".formatted(name));
        }
        return value;
    }

    HttpRequest withVariables(Map<String, String> values) {
        return new HttpRequest(method, target, headers, values, body, connection);
    }
}
