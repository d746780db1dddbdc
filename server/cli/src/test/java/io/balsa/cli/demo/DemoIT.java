package io.balsa.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.cli.CliProcess;
import io.balsa.raft.testkit.network.FreePorts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

class DemoIT {
    @Test
    void leavesTheDataDirectoryOfARealMemberAlone(@TempDir Path demo, @TempDir Path real)
            throws Exception {
        var ports = FreePorts.choose(2);
        var command = new ArrayList<>(CliProcess.command());
        command.addAll(List.of("demo", "--members=1", "--data-dir=" + demo));
        command.add("--peer-ports=" + ports.getFirst());
        command.add("--client-ports=" + ports.getLast());
        var builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("BALSA_NODE_DATA_DIR", real.toString());

        var process = builder.start();
        try {
            var output = process.inputReader(UTF_8).lines();
            var startup = output.takeWhile(line -> !line.contains("Ctrl-C stops all")).toList();

            assertThat(startup).contains("Try in another terminal:");
            assertThat(real).isEmptyDirectory();
        } finally {
            process.destroy();
            process.waitFor();
        }
    }
}
