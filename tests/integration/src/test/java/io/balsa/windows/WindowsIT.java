package io.balsa.windows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.base.DiskFile;
import io.balsa.base.disk.FileDisk;
import io.balsa.embedded.EmbeddedMember;
import io.balsa.junit.BalsaCluster;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/// Runs on Windows, or on [WindowsRules]. A file that stays open also fails a test, because its
/// directory cannot be deleted.
class WindowsIT {
    @TempDir private Path directory;

    @Test
    void theRulesApply() {
        assertThatThrownBy(() -> FileChannel.open(directory)).isInstanceOf(IOException.class);
    }

    @Test
    void readersKeepAFileThatIsRenamedReplacedOrDeleted() throws IOException {
        var disk = FileDisk.open(directory);
        try (var old = disk.create("file", 1);
                var next = disk.grow("next")) {
            old.write(0, ByteBuffer.wrap(new byte[] {1}));
            next.append(ByteBuffer.wrap(new byte[] {2}));

            disk.rename("next", "file");
            next.append(ByteBuffer.wrap(new byte[] {3}));
            try (var current = disk.open("file")) {
                disk.delete("file");

                assertThat(content(old)).containsExactly(1);
                assertThat(content(current)).containsExactly(2, 3);
                assertThat(disk.list()).isEmpty();
            }
        }
        assertThat(directory).isEmptyDirectory();
    }

    private static byte[] content(DiskFile file) throws IOException {
        var bytes = ByteBuffer.allocate((int) file.size());
        file.read(0, bytes);
        return bytes.array();
    }

    @Test
    void anEmbeddedMemberKeepsItsData() throws Exception {
        try (var member = EmbeddedMember.start(directory)) {
            member.client().keys().put("colour", "green");
        }
        try (var member = EmbeddedMember.start(directory)) {
            assertThat(member.client().keys().text("colour")).contains("green");
        }
    }

    @Nested
    class TheExtension {
        @RegisterExtension static final BalsaCluster balsa = BalsaCluster.ofThree();

        @Test
        void restartsItsLeader() throws Exception {
            var leader = balsa.leader();

            leader.stop();
            balsa.client().keys().put("colour", "green");
            leader.start();

            assertThat(balsa.client().keys().text("colour")).contains("green");
        }
    }
}
