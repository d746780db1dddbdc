package io.balsa.server.main.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class ProbeFileTest {
    @Test
    void aLateHealthCheckLeavesAReleasedDirectoryAlone(@TempDir Path directory) throws IOException {
        var probe = new ProbeFile(directory);
        probe.write();
        Files.delete(directory.resolve("PROBE"));

        probe.close();
        probe.write();

        assertThat(directory).isEmptyDirectory();
    }
}
