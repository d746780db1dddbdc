package io.balsa.raft.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.node.apply.FutureCompleter;
import io.balsa.raft.node.apply.PendingRequest;
import io.balsa.raft.node.monitor.CounterRecorder;
import io.balsa.raft.node.runtime.ThreadRuntime;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

class RequestTimeoutsTest {
    @Test
    void retainsOnlyAFewLargeCompletedCommands() {
        var timeouts =
                new RequestTimeouts(
                        new FutureCompleter(new CounterRecorder(), new ThreadRuntime("test")));
        var large = ByteBuffer.allocate(1 << 20);
        for (var expiry = 1; expiry <= 100; expiry++) {
            var command =
                    new PendingRequest.Command<String>(
                            large, new CompletableFuture<>(), expiry, false);
            timeouts.add(command);
            command.expire();
        }
        assertThat(timeouts.deadline()).as("that of the oldest one").isGreaterThan(90);
    }
}
