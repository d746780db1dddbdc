package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.Overrides;
import io.balsa.server.main.config.ServerConfig;

import org.junit.jupiter.api.Test;

class RunningConfigTest {
    private static ServerConfig read(String text) throws ConfigException {
        return ConfigReader.read("test", text, Overrides.none());
    }

    @Test
    void aChangeThatNeedsARestartStaysPending() throws Exception {
        var running = new RunningConfig(read(""));
        var changed = read("logging.level = 'debug'\nraft.priority = 5");

        var first = running.update(changed);
        var second = running.update(changed);

        assertThat(first.reloaded()).containsExactly("logging.level: \"info\" -> \"debug\"");
        assertThat(second.reloaded()).isEmpty();
        assertThat(second.pending()).containsExactly("raft.priority: 100 -> 5");
        assertThat(running.text())
                .contains(
                        "logging.level = \"debug\" # test:1\n", "raft.priority = 100 # default\n");
    }

    @Test
    void noDefaultFollowsAChangeThatIsPending() throws Exception {
        var plain = read("");
        var withTls = read("tls.auto = true");

        assertThat(new RunningConfig(plain).update(withTls).reloaded()).isEmpty();
        assertThat(plain.reloaded(withTls).portLimits()).isEqualTo(plain.portLimits());
    }

    @Test
    void noticesARemovedPeer() throws Exception {
        var running = new RunningConfig(read("[[cluster.peers]]\nnode_id = 2\naddr = 'b:2380'"));

        assertThat(running.update(read("")).pending())
                .contains("cluster.peers: [{node_id = 2, addr = \"b:2380\"}] -> \"\"");
    }

    @Test
    void theIntervalOfAnotherBackupIsPending() throws Exception {
        var running = new RunningConfig(read("backup.url = 'a'"));

        assertThat(running.update(read("backup.url = 'b'\nbackup.interval_secs = 1")).pending())
                .hasSize(2);
    }
}
