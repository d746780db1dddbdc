package io.balsa.server.api.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class KeySizesTest {
    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final VirtualHttpClient http = members.http();

    @Test
    void reportsTheSizeOfEachPrefix() {
        var server = members.alone();
        http.post(server, "/kv/app%2Fa", "12345");
        http.post(server, "/kv/app%2Fb", "1");
        http.post(server, "/kv/other", "1");

        var sizes = http.postJson(server, "/storage/sizes", "{'prefixes':['YXBwLw==','eA==','']}");

        assertThat(sizes.get("sizes").findValuesAsString("keys")).containsExactly("2", "0", "3");
        assertThat(sizes.get("sizes").findValuesAsString("bytes")).containsExactly("16", "0", "22");
        assertThat(http.post(server, "/storage/sizes", "{'prefixes':['/']}")).startsWith("400 ");
        assertThat(http.post(server, "/storage/sizes", "{'prefixes':[{}]}")).startsWith("400 ");
        assertThat(http.post(server, "/storage/sizes", "{'prefixes':'YQ=='}")).startsWith("400 ");
    }

    @Test
    void requiresReadPermission() {
        var server = members.alone();
        http.postJson(server, "/v3/auth/user/add", "{'name':'root','password':'secret'}");
        http.postJson(server, "/v3/auth/user/grant", "{'user':'root','role':'root'}");
        http.postJson(server, "/v3/auth/enable", "{}");

        assertThat(http.post(server, "/storage/sizes", "{'prefixes':['YQ==']}"))
                .startsWith("4")
                .doesNotContain("sizes");
    }
}
