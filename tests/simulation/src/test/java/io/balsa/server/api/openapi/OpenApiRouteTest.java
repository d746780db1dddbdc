package io.balsa.server.api.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.parser.OpenAPIV3Parser;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.Arrays;
import java.util.SortedSet;
import java.util.TreeSet;

class OpenApiRouteTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void isValidAndNamesEveryRouteAndNoOther() {
        var server = members.alone();
        var document = http.get(server, "/openapi.json").substring("200 ".length());

        var parsed = new OpenAPIV3Parser().readContents(document);

        assertThat(parsed.getMessages()).isEmpty();
        assertThat(parsed.getOpenAPI().getOpenapi()).isEqualTo("3.1.0");
        assertThat(described(parsed.getOpenAPI()))
                .containsExactlyElementsOf(served(http.get(server, "/nothing")));
    }

    private static SortedSet<String> described(OpenAPI document) {
        var routes = new TreeSet<String>();
        document.getPaths()
                .forEach((path, item) ->
                        item.readOperationsMap()
                                .keySet()
                                .forEach(method -> routes.add(method + " " + path)));
        return routes;
    }

    /// The response to an unknown path lists all routes.
    private static SortedSet<String> served(String notFound) {
        var list = notFound.substring(notFound.indexOf("routes: ") + 8, notFound.indexOf("\"}"));
        return new TreeSet<>(Arrays.asList(list.split(", ")));
    }
}
