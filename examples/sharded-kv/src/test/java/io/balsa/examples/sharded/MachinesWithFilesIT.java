package io.balsa.examples.sharded;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.GroupId;
import io.balsa.raft.RaftHost;
import io.balsa.raft.StateMachine;
import io.balsa.raft.StateMachines;
import io.balsa.raft.core.ProtocolOptions;
import io.balsa.raft.log.disk.FileDisk;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.testkit.history.Register.Action;
import io.balsa.raft.testkit.history.Register.Result;
import io.balsa.raft.testkit.network.FreePorts;
import io.balsa.raft.testkit.simulation.FileRegisters;
import io.balsa.raft.testkit.simulation.RegisterMap;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

/// Runs the guide's state machines with their own files.
class MachinesWithFilesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final String addresses = FreePorts.members(2);

    @TempDir private Path directory;

    record MachinesWithFiles(Path root) implements StateMachines<Result> {
        @Override
        public StateMachine<Result> open(GroupId group) throws IOException {
            return new FileRegisters(FileDisk.open(root.resolve("group-" + group.value())));
        }

        @Override
        public void delete(GroupId group) throws IOException {
            FileDisk.deleteDirectory(root.resolve("group-" + group.value()));
            FileDisk.sync(root);
        }
    }

    private RaftHost<Result> open(int id) throws IOException {
        return RaftHost.of(new MachinesWithFiles(directory.resolve("files-" + id)))
                .id(id)
                .hosts(addresses)
                .dataDirectory(directory.resolve("host-" + id))
                .options(ProtocolOptions.DEFAULT.withRetention(0, 0))
                .open();
    }

    @Test
    @Timeout(120)
    void theFilesMoveWithTheirReplica() throws IOException {
        var group = new GroupId(7);
        var command = new RegisterMap().command("colour", new Action.Put("green"));
        try (var first = open(1);
                var second = open(2)) {
            var node = first.create(group, Set.of(MemberId.of(1))).join();
            node.await().leader(TIMEOUT).join();
            var index = node.propose(command).join().id().index();
            node.trigger().snapshot().join();
            node.await().purged(index, TIMEOUT).join();

            first.move(group, MemberId.of(1), MemberId.of(2)).join();

            second.node(group).orElseThrow().await().applied(index, TIMEOUT).join();
            assertThat(directory.resolve("files-2/group-7")).isNotEmptyDirectory();
            node.termination().join();
            first.delete(group).join(); // Waits for the automatic deletion.
            assertThat(directory.resolve("files-1")).isEmptyDirectory();
        }
    }
}
