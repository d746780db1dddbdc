package io.balsa.server.main.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.server.Server;
import io.balsa.server.kernel.lifecycle.Intent;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.ServerConfig;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

class IntentReaderTest {
    private static final String LIST =
            "a=http://a:1,b=http://localhost:1,b=http://b:1,c=http://c:1";

    @TempDir private Path directory;

    /// @param more `key=value`, separated by spaces
    private ServerConfig config(String name, String more) throws Exception {
        var settings = new HashMap<>(Map.of("node.name", name, "node.data_dir", "" + directory));
        for (var setting : more.split(" ", -1)) {
            settings.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        return ConfigReader.withoutFile(settings);
    }

    private ServerConfig initial(String name, String list) throws Exception {
        return IntentReader.asInitialMember(config(name, "cluster.initial_members=" + list));
    }

    private static Intent intent(ServerConfig config) {
        return new IntentReader(config, null).intent(new SplittableRandom());
    }

    @Test
    void initialMembersAgreeWhateverTheOrderOfTheirLists() throws Exception {
        var a = initial("a", LIST);
        var b = initial("b", "c=http://c:1,b=http://b:1,a=http://a:1,b=http://localhost:1");

        assertThat(ClusterId.initialMembers(b))
                .isEqualTo(ClusterId.initialMembers(a))
                .containsEntry(b.node().id(), "b:1");
        assertThat(ClusterId.of(b)).isEqualTo(ClusterId.of(a));
        assertThat(a.cluster().bootstrap()).isTrue();
        assertThat(b.cluster().bootstrap()).isFalse();
    }

    @Test
    void aDirectoryWithDataButNoOwnerDoesNotCountAsEmpty() throws Exception {
        Files.createDirectory(directory.resolve("log"));
        var config = config("a", "cluster.join_addrs=127.0.0.1:2380 cluster.expected_voters=1");

        assertThatThrownBy(() -> Server.start(config)).hasMessageContaining("no FORMAT file");
    }

    @ParameterizedTest
    @CsvSource({
        "http://192.0.2.1:1, http://192.0.2.1:1",
        "http://127.0.0.1:1, http://localhost:1",
        "http://127.0.0.2:1, http://localhost:2380 node.listen_addr=http://0.0.0.0:1",
    })
    void acceptsAnEntryThatResolvesToWhatItAdvertises(String listed, String own) throws Exception {
        var more = "cluster.initial_members=a=%s node.advertise_addr=%s".formatted(listed, own);

        var intent = intent(config("a", more));

        assertThat("http://" + intent.address()).isEqualTo(listed);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cluster.initial_members=y=http://y:1 | but not this member, a",
                "cluster.initial_members=a=http://192.0.2.1:1"
                        + " node.advertise_addr=http://192.0.2.2:1 | but it advertises",
                "cluster.initial_members=a=http://192.0.2.1:1,a=http://127.0.0.1:1"
                        + " node.advertise_addr=http://127.0.0.1:1 | but it advertises",
                "cluster.initial_members=a=http://192.0.2.1:2380"
                        + " node.listen_addr=http://0.0.0.0:2380"
                        + " node.advertise_addr=http://localhost:2380 | but it advertises",
                "cluster.initial_members=nonsense | expected a list such as",
                "cluster.initial_members=a=a:1 | invalid peer URL",
                "cluster.initial_members=a=http://a:1,b=http://a:1 | two members are at a:1",
                "cluster.initial_members=a=https://a:1,b=http://b:1 | it has no peer certificate",
                "cluster.initial_members=a=http://a:1 cluster.join=true | no other member is",
                "cluster.join_addrs=127.0.0.1:2380 | no other member is listed",
                "cluster.join_addrs=10.0.0.1:2380 | could not connect to this one at 127.0.0.1",
                "cluster.join_addrs=localhost:1 node.node_id=4 | remove node.node_id",
                "cluster.join_addrs=localhost:1 cluster.discovery_srv=x | set only one of",
            })
    void rejectsAFirstStartThatCannotWork(String more, String why) {
        assertThatThrownBy(() -> Server.start(config("a", more))).hasMessageContaining(why);
    }
}
