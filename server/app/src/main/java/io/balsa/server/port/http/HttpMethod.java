package io.balsa.server.port.http;

import java.util.Arrays;
import java.util.Optional;

/// The method of a request (RFC 9110 §9). There is no `HEAD`: handlers see it as [#GET], and the
/// port omits the response body.
public enum HttpMethod {
    GET,
    POST,
    PUT,
    PATCH,
    DELETE,
    OPTIONS;

    /// The method with this name, which is case-sensitive.
    public static Optional<HttpMethod> named(String name) {
        var wanted = name.equals("HEAD") ? "GET" : name;
        return Arrays.stream(values()).filter(method -> method.name().equals(wanted)).findFirst();
    }
}
