package io.balsa.server.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;

import io.balsa.server.api.binding.HttpApi;
import io.balsa.server.net.http.BadRequest;
import io.balsa.server.net.http.HttpRequest;
import io.balsa.server.net.http.HttpResponse;
import io.balsa.server.net.http.Json;
import io.balsa.server.service.pipeline.Request;

/// `POST /console/toml` with `{"text":"…"}`: validates TOML for the editor, with the parser that
/// reads the configuration. The response is `{}`, or `{"problem":"…","line":3}`.
final class TomlCheck implements HttpApi.Route {
    /// The parser's time and memory grow with the text.
    private static final int CHARACTERS_MAX = 64 << 10;

    @Override
    public Request<HttpResponse> request(HttpRequest request) throws BadRequest {
        var fields = Json.fields(request.body());
        var text = fields.text("text");
        fields.finish();
        if (text.length() > CHARACTERS_MAX) {
            throw new BadRequest("\"text\" is limited to %d characters".formatted(CHARACTERS_MAX));
        }
        return Request.of(
                call -> call.compute(() -> Json.response(200, body -> check(text, body))));
    }

    private static void check(String text, ObjectNode body) {
        try {
            var _ = new TomlMapper().readTree(text);
        } catch (JsonProcessingException invalid) {
            body.put("problem", invalid.getOriginalMessage());
            if (invalid.getLocation() != null) {
                body.put("line", invalid.getLocation().getLineNr());
            }
        }
    }
}
