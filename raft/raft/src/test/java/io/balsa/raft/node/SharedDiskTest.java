package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.base.disk.MemoryDisk;
import io.balsa.raft.data.DiskUser;
import io.balsa.raft.node.space.SharedDisk;

import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/// The contract with an application that registers its files.
class SharedDiskTest {
    private final ManualRuntime runtime = new ManualRuntime();
    private final SharedDisk disk = new SharedDisk(new MemoryDisk(), 1 << 20);

    private static final class CountingUser implements DiskUser {
        private int calls;
        private boolean fails;

        @Override
        public Usage usage() {
            calls++;
            if (fails) {
                throw new AssertionError("a bug of the application");
            }
            return new Usage(0, 0, false);
        }

        @Override
        public CompletionStage<?> reclaim() {
            return CompletableFuture.completedFuture(null);
        }
    }

    @Test
    void aUserThatThrowsIsDroppedAndTheOthersAreStillMeasured() {
        var broken = new CountingUser();
        var working = new CountingUser();
        disk.start(runtime);
        disk.register(broken);
        disk.register(working);
        broken.fails = true;
        broken.calls = 0;

        runtime.pass(SECONDS.toNanos(5));

        assertThat(broken.calls).isOne();
        assertThat(working.calls).isGreaterThan(4);
    }

    @Test
    void aUserIsNotCalledAfterItWasUnregistered() {
        var user = new CountingUser();
        disk.start(runtime);
        disk.register(user);
        disk.unregister(user);
        user.calls = 0;

        runtime.pass(SECONDS.toNanos(5));

        assertThat(user.calls).isZero();
    }

    @Test
    void aMeasurementNeverOutlivesTheMember() {
        disk.start(runtime);
        var before = disk.measure();

        disk.close();
        var after = disk.measure();
        runtime.run();

        assertThat(before).isCompleted();
        assertThat(after).isCompleted();
    }
}
