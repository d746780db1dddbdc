import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.RaftHost;
import io.balsa.raft.StateMachine;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Set;

/// `balsa-raft` replicates over sockets, whatever else is on the class path. Runs in every profile,
/// on Java 21 and later.
class RaftLibraryTest {
    @TempDir private Path directory;

    @Test
    void replicatesACommand() throws IOException {
        var hosts = "1=127.0.0.1:%d,2=127.0.0.1:%d".formatted(freePort(), freePort());
        try (var first = open(1, hosts);
                var second = open(2, hosts)) {
            var both = Set.of(MemberId.of(1), MemberId.of(2));
            var node = first.create(new GroupId(1), both).join();

            assertThat(node.propose(ByteBuffer.allocate(3)).join().result()).isEqualTo(3);
            assertThat(second.groups()).containsExactly(new GroupId(1));
        }
    }

    private RaftHost<Integer> open(int id, String hosts) throws IOException {
        StateMachine<Integer> length = (entry, command) -> command.remaining();
        return RaftHost.of(group -> length)
                .id(id)
                .hosts(hosts)
                .dataDirectory(directory.resolve("host-" + id))
                .open();
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }
}
