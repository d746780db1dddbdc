package io.balsa.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.wire.etcd.WatchGrpc;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall;
import io.grpc.MethodDescriptor;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

class ClosedClientInterceptorTest {
    private final ClosedClientInterceptor calls = new ClosedClientInterceptor();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Thread closing =
            new Thread(() -> {
                calls.close(Long.MAX_VALUE);
                events.add("closed");
            });

    @Test
    void closesBetweenStepsAndSkipsLaterOnes() throws InterruptedException {
        var call =
                calls.interceptCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT, new Racing());

        call.halfClose();
        closing.join();
        call.halfClose();

        assertThat(events).containsExactly("step", "closed");
    }

    /// The client is closed in the middle of a step.
    private final class Racing extends Channel {
        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            return new ForwardingClientCall<>() {
                @Override
                protected ClientCall<Q, A> delegate() {
                    throw new UnsupportedOperationException();
                }

                @Override
                public void halfClose() {
                    closing.start();
                    while (closing.getState() == Thread.State.RUNNABLE) {
                        Thread.onSpinWait();
                    }
                    events.add("step");
                }
            };
        }

        @Override
        public String authority() {
            return "member";
        }
    }
}
