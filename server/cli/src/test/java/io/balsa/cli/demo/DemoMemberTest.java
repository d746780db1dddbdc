package io.balsa.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.cli.demo.DemoMember.MemberProcess;
import io.balsa.raft.model.MemberId;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.Overrides;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;

class DemoMemberTest {
    private final List<DemoMember> members =
            DemoMember.layOut(List.of(11, 12, 13), List.of(21, 22, 23), Path.of("/data"));

    @Test
    void theServerAcceptsItsConfiguration() throws Exception {
        var text = members.get(1).configurationText(members);
        var config = ConfigReader.read("balsa.toml", text, Overrides.none());

        assertThat(config.node().id()).isEqualTo(MemberId.of(2));
        assertThat(config.node().listen()).hasToString("127.0.0.1:22");
        assertThat(config.clientListen()).hasToString("127.0.0.1:12");
        assertThat(config.node().dataDirectory()).isEqualTo(Path.of("/data/member-2/data"));
        assertThat(config.cluster().peers()).hasSize(2);
    }

    @Test
    void exactlyOneBootstrapsTheCluster() throws Exception {
        for (var member : members) {
            var text = member.configurationText(members);
            var config = ConfigReader.read("balsa.toml", text, Overrides.none());

            assertThat(config.cluster().bootstrap()).isEqualTo(member.id() == 1);
        }
    }

    @Test
    void inheritsNoSettingOfARealMember() {
        var environment = new HashMap<String, String>();
        for (var name : List.of("BALSA_BACKUP_URL", "DATA_DIR", "LOG_LEVEL", "PATH")) {
            environment.put(name, "set");
        }

        MemberProcess.removeSettings(environment);

        assertThat(environment).containsOnlyKeys("LOG_LEVEL", "PATH");
    }
}
