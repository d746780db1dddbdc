package io.balsa.cli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.BalsaClient;
import io.balsa.testkit.TestGroup;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;

class QuickGetTest {
    @RegisterExtension final TestGroup group = new TestGroup();

    @Test
    void readsPlainTextAndLeavesAllElseToTheCommand() throws Exception {
        var member = TestGroup.endpoint(group.alone());
        var keys = List.of("a", "a b", "a+b", "a%20b", "/a/../b", "a?b#c", "ü");
        try (var client = BalsaClient.of(member)) {
            keys.forEach(key -> client.keys().put(key, "value " + keys.indexOf(key)));
            client.keys().put("escape", "\033[2J");
            client.keys().put("large", "v".repeat(100_000));
            client.keys().put("--help", "no option");
        }

        for (var key : keys) {
            var get = List.of("get", key, "-e", member);
            // It gives up on a member that is slow.
            TestGroup.await(() -> ("value " + keys.indexOf(key)).equals(QuickGet.value(get)));
        }
        for (var key : List.of("missing", "escape", "large", "--help")) {
            assertThat(QuickGet.value(List.of("get", "-e", member, key))).isNull();
        }
        assertThat(QuickGet.value(List.of("get", "-e", member, "a", "--prefix"))).isNull();
        assertThat(QuickGet.value(List.of("get", "-e", member + ",nonsense", "a"))).isNull();
        assertThat(QuickGet.value(List.of("del", "-e", member, "a"))).isNull();
    }
}
