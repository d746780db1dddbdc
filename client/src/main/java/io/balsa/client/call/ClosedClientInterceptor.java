package io.balsa.client.call;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// Makes it safe to use a call while or after its client is closed, for example to close a watch or
/// to return from its listener. gRPC submits these steps to the event loop, and throws or logs
/// errors if that terminates before a step ends.
final class ClosedClientInterceptor implements ClientInterceptor {
    private final ReadWriteLock steps = new ReentrantReadWriteLock();
    private volatile boolean isClosed;

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(
            MethodDescriptor<Q, A> method, CallOptions options, Channel member) {
        return new SimpleForwardingClientCall<Q, A>(member.newCall(method, options)) {
            // A closed connection fails the call without the event loop.
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                run(() -> super.start(listener, headers));
            }

            @Override
            public void request(int count) {
                unlessClosed(() -> super.request(count));
            }

            @Override
            public void sendMessage(Q message) {
                unlessClosed(() -> super.sendMessage(message));
            }

            @Override
            public void halfClose() {
                unlessClosed(super::halfClose);
            }

            @Override
            public void cancel(@Nullable String message, @Nullable Throwable cause) {
                unlessClosed(() -> super.cancel(message, cause));
            }
        };
    }

    /// Otherwise the call has ended with its connection, and its listener is notified of that.
    private void unlessClosed(Runnable step) {
        run(() -> {
            if (!isClosed) {
                step.run();
            }
        });
    }

    private void run(Runnable step) {
        steps.readLock().lock();
        try {
            step.run();
        } finally {
            steps.readLock().unlock();
        }
    }

    /// Skips later steps, and waits for those that have begun. Close the connections first.
    void close(long nanosMax) {
        isClosed = true;
        try {
            if (steps.writeLock().tryLock(nanosMax, NANOSECONDS)) {
                steps.writeLock().unlock();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
