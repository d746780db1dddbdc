package io.balsa.kv.store.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.balsa.base.Disk;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.RevisionChanges.KeyChange;
import io.balsa.raft.testkit.world.SimulatedDisk;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/// Revisions wait in a buffer, whose chunks are used again once they are written.
class WriteBehindTest {
    private final SplittableRandom random = new SplittableRandom(1);
    private final RevisionFiles files = new RevisionFiles(new SimulatedDisk(random), 64 << 20);
    private final List<KeyValue> appended = new ArrayList<>();

    @Test
    void asksForAWriteAfterEveryMebibyte() {
        var requests = new AtomicInteger();
        files.writeBehind(Long.MAX_VALUE, requests::incrementAndGet);

        for (var i = 0; i < 35; i++) {
            append(100 << 10);
        }

        assertThat(requests).hasValue(3);
    }

    @Test
    void servesValuesOfAllSizesBeforeAndAfterTheyAreWritten() throws IOException {
        files.writeBehind(Long.MAX_VALUE, () -> {});

        for (var i = 0; i < 500; i++) {
            append(1 + random.nextInt(1 << random.nextInt(19)));
            if (random.nextInt(10) == 0) {
                files.write();
            }
            assertIsServed(appended.get(random.nextInt(Math.max(0, i - 20), i + 1)));
        }

        files.sync();
        appended.forEach(this::assertIsServed);
    }

    /// The file has its new name, so finishing it again would fail every time.
    @Test
    void aFailedFsyncOfTheDirectoryIsAsFinalAsThatOfAFile() throws IOException {
        var disk = new SimulatedDisk(random);
        InvocationHandler failsAfterRenaming =
                (_, method, arguments) -> {
                    var result = method.invoke(disk, arguments);
                    if (method.getName().equals("rename")) {
                        throw new IOException("Input/output error");
                    }
                    return result;
                };
        var faulty =
                (Disk)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {Disk.class},
                                failsAfterRenaming);
        var name = FileName.tail(2);
        var writer = new RevisionWriter(faulty, name, FileName.TAIL, new BlockTable());

        assertThatIOException().isThrownBy(() -> writer.finish(name.endingAt(2).toString()));

        assertThat(writer.hasFailed()).isTrue();
    }

    private void append(int bytes) {
        var value = new byte[bytes];
        random.nextBytes(value);
        var revision = 2 + appended.size();
        appended.add(new KeyValue(Bytes.of("key"), Bytes.owning(value), revision, revision, 1));
        files.append(List.of(new KeyChange(appended.getLast(), null)));
    }

    private void assertIsServed(KeyValue keyValue) {
        var value = ByteBuffer.allocate(keyValue.valueSize());
        files.read(keyValue, value);
        assertThat(value.flip()).isEqualTo(keyValue.value().buffer());
    }
}
