package io.balsa.cli.member;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;

import io.balsa.cli.terminal.Json;

/// A member's response to `GET /status`.
///
/// @param role such as `Leader`
public record PolledStatus(long id, String role, long term) {
    /// Parses the response.
    ///
    /// @throws JsonProcessingException if the text is not JSON
    /// @throws IllegalArgumentException if a field is missing
    public static PolledStatus parse(String text) throws JsonProcessingException {
        var json = Json.parse(text);
        return new PolledStatus(
                field(json, "node_id").asLong(),
                field(json, "role").asText(),
                field(json, "term").asLong());
    }

    public boolean isLeader() {
        return role.equals("Leader");
    }

    private static JsonNode field(JsonNode json, String name) {
        var field = json.get(name);
        if (field == null) {
            throw new IllegalArgumentException("no field \"%s\" in its status".formatted(name));
        }
        return field;
    }
}
