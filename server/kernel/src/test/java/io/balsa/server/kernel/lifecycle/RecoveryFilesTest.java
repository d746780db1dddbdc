package io.balsa.server.kernel.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.disk.FileDisk;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

class RecoveryFilesTest {
    /// A member that dials its leader at a wrong port never gets the log that would correct it.
    @Test
    void aDamagedPeerUrlIsNotUsed(@TempDir Path directory) throws IOException {
        var disk = FileDisk.open(directory);
        var urls = Map.of("a:2380", List.of("http://a:2380"), "b:2380", List.of("http://b:2380"));
        new RecoveryFiles(disk).setPeerUrls(new TreeMap<>(urls));
        assertThat(new RecoveryFiles(disk).peerUrls()).isEqualTo(urls);

        var file = directory.resolve("peer-urls");
        Files.writeString(file, Files.readString(file).replace("//a:2380", "//a:2381"));

        assertThat(new RecoveryFiles(disk).peerUrls()).containsOnlyKeys("b:2380");
    }
}
