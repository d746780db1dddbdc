package io.balsa.raft.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.thread.ThreadRuntime;
import io.balsa.raft.node.apply.FutureCompleter;
import io.balsa.raft.node.apply.PendingRequest;
import io.balsa.raft.node.monitor.CounterRecorder;

import org.junit.jupiter.api.Test;

import java.lang.ref.WeakReference;
import java.util.concurrent.CompletableFuture;

class RequestTimeoutsTest {
    @Test
    void retainsNoResultOfACompletedRequestBehindAPendingOne() {
        var timeouts =
                new RequestTimeouts(
                        new FutureCompleter(new CounterRecorder(), new ThreadRuntime("test")));
        var _ = add(timeouts, 1);

        var result = new WeakReference<>(complete(add(timeouts, 2)));

        for (var i = 0; i < 10 && !result.refersTo(null); i++) {
            System.gc();
        }
        assertThat(result.get()).isNull();
        assertThat(timeouts.deadline()).isEqualTo(1);
    }

    private static CompletableFuture<Object> add(RequestTimeouts timeouts, long expiry) {
        var future = new RequestTimeouts.Future<Object>();
        timeouts.add(new PendingRequest.Read<>(Object::new, future, expiry, null, false));
        return future;
    }

    private static Object complete(CompletableFuture<Object> future) {
        future.complete(new Object());
        return future.join();
    }
}
