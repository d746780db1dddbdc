package io.balsa.kv.store.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.Disk;
import io.balsa.base.DiskFile;
import io.balsa.base.GrowingFile;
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
import java.util.function.BooleanSupplier;

/// A read that waits for the disk can be told from those that have ended.
class PendingReadsTest {
    private final RevisionFiles files =
            new RevisionFiles(observed(Disk.class, new SimulatedDisk(new SplittableRandom(1))), 10);
    private final List<BooleanSupplier> pending = new ArrayList<>();

    @Test
    void coverValuesAndChangesUntilTheyAreRead() throws IOException {
        var keyValue = new KeyValue(Bytes.of("key"), Bytes.of("value"), 2, 2, 1);
        files.append(List.of(new KeyChange(keyValue, null)));
        files.sync();

        for (var read :
                List.<Runnable>of(
                        () -> files.read(keyValue, ByteBuffer.allocate(5)),
                        () -> files.changes(2, 2, 1, 1))) {
            pending.clear();
            read.run();
            assertThat(pending).singleElement().matches(isPending -> !isPending.getAsBoolean());
        }
    }

    private void onRead() {
        var isPending = files.pendingReads();
        if (isPending.getAsBoolean()) {
            pending.add(isPending);
        }
    }

    private <T> T observed(Class<T> type, Object real) {
        InvocationHandler calls =
                (_, method, arguments) -> {
                    if (method.getName().equals("read")) {
                        onRead();
                    }
                    var result = method.invoke(real, arguments);
                    var returned = method.getReturnType();
                    return returned == DiskFile.class || returned == GrowingFile.class
                            ? observed(returned, result)
                            : result;
                };
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }
}
