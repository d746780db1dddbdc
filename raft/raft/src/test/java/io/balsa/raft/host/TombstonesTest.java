package io.balsa.raft.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.balsa.base.Disk;
import io.balsa.base.disk.FileDisk;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;

/// Each change of the disk may take effect, and then fail at the fsync of the directory.
class TombstonesTest {
    private static final GroupId GROUP = new GroupId(1);
    private static final MemberId FIRST = MemberId.of(3);
    private static final MemberId SECOND = ReplicaIds.next(FIRST);

    private Disk disk;
    private Tombstones tombstones;

    /// The method of the disk whose next call fails.
    private String failing = "";

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        disk = FileDisk.open(directory);
        InvocationHandler handler =
                (_, method, arguments) -> {
                    var result = method.invoke(disk, arguments);
                    if (method.getName().equals(failing)) {
                        failing = "";
                        throw new IOException("Too many open files");
                    }
                    return result;
                };
        var faulty =
                Proxy.newProxyInstance(
                        getClass().getClassLoader(), new Class<?>[] {Disk.class}, handler);
        tombstones = new Tombstones(FIRST, (Disk) faulty);
    }

    @Test
    void aFailedBeginningDeletesNoLaterReplica() throws IOException {
        failing = "grow";
        assertThatIOException().isThrownBy(() -> tombstones.begin(GROUP, FIRST));
        tombstones.begin(GROUP, SECOND);
        tombstones.finish(GROUP);

        assertThat(new Tombstones(FIRST, disk).unfinished()).isEmpty();
    }

    @Test
    void anEarlierTombstoneKeepsNoDeletionFromBeginning() throws IOException {
        tombstones.begin(GROUP, FIRST);
        tombstones.finish(GROUP);
        failing = "delete";

        tombstones.begin(GROUP, SECOND);

        assertThat(new Tombstones(FIRST, disk).unfinished()).containsExactly(GROUP);
    }

    @Test
    void aFailedFinishCanBeRepeated() throws IOException {
        tombstones.begin(GROUP, FIRST);
        failing = "rename";
        assertThatIOException().isThrownBy(() -> tombstones.finish(GROUP));

        tombstones.finish(GROUP);

        assertThat(disk.list()).containsExactly("1_3.deleted");
    }
}
