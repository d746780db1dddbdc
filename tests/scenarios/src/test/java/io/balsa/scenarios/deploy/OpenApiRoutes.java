package io.balsa.scenarios.deploy;

import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// The HTTP routes of a member, from its OpenAPI description.
final class OpenApiRoutes {
    private static final String DESCRIPTION = "/io/balsa/server/api/openapi/openapi.json";

    private OpenApiRoutes() {}

    static Set<String> all() throws IOException {
        try (var json =
                Objects.requireNonNull(OpenApiRoutes.class.getResourceAsStream(DESCRIPTION))) {
            return new TreeSet<>(new ObjectMapper().readTree(json).get("paths").propertyNames());
        }
    }
}
