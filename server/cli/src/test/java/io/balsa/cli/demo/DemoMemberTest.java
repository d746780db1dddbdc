package io.balsa.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.cli.demo.DemoMember.MemberProcess;
import io.balsa.raft.model.MemberId;
import io.balsa.server.config.ConfigReader;
import io.balsa.server.config.Overrides;
import io.balsa.server.config.Settings;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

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
    void perMemberSettingsAreAlsoPassedAsOptions() throws Exception {
        var member = members.get(1);
        var options = List.of(MemberProcess.arguments(member));
        var text = member.configurationText(members);
        var others =
                Map.of("NODE_ID", "9", "LISTEN_ADDR", "h:1", "DATA_DIR", "d", "HTTP_PORT", "1");
        var overrides = Overrides.none().variables(others);
        for (var setting :
                List.of(
                        Settings.NODE_ID,
                        Settings.PEER_LISTEN,
                        Settings.DATA_DIR,
                        Settings.CLIENT_PORT)) {
            var option = requireNonNull(setting.option()).replaceFirst(" .*", "");
            overrides.option(option, setting, options.get(options.indexOf(option) + 1));
        }

        var config = ConfigReader.read("balsa.toml", text, overrides);
        var inFile = ConfigReader.read("balsa.toml", text, Overrides.none());
        assertThat(config.node()).isEqualTo(inFile.node());
        assertThat(config.listeners()).isEqualTo(inFile.listeners());
    }
}
