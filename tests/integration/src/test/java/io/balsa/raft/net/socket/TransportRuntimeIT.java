package io.balsa.raft.net.socket;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.base.Lane;
import io.balsa.base.net.SocketFamily;
import io.balsa.base.thread.ThreadRuntime;
import io.balsa.raft.net.protocol.SocketSettings.SocketEventLoop;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

class TransportRuntimeIT {
    private final SocketEventLoop eventLoop = SocketEventLoop.open("test");
    private final TransportRuntime runtime =
            new TransportRuntime(eventLoop.loop(), new ThreadRuntime("test"));

    @AfterEach
    void close() {
        eventLoop.close();
    }

    @Test
    void runsNonBlockingLanesOnTheTransportsThreadOneAtATime() throws InterruptedException {
        var threads = ConcurrentHashMap.<Thread>newKeySet();
        var runs = new AtomicInteger();
        var enough = new CountDownLatch(1_000);
        var lane =
                runtime.nonBlockingLane(
                        "quick",
                        () -> {
                            threads.add(Thread.currentThread());
                            runs.set(runs.get() + 1);
                            enough.countDown();
                        });
        while (enough.getCount() > 0) {
            lane.wake();
        }
        enough.await();
        lane.close();
        assertThat(threads).hasSize(1);
        assertThat(threads).isNotEqualTo(Set.of(Thread.currentThread()));
        assertThat(runs.get()).isGreaterThanOrEqualTo(1_000);
    }

    @Test
    void runsAgainAtTheRequestedTime() throws InterruptedException {
        var again = new CountDownLatch(2);
        var requestedTime = new AtomicReference<@Nullable Long>();
        var ranAt = new AtomicReference<@Nullable Long>();
        var lane = new AtomicReference<Lane>();
        lane.set(
                runtime.nonBlockingLane(
                        "quick",
                        () -> {
                            if (requestedTime.get() == null) {
                                var wanted = runtime.now() + 20_000_000;
                                requestedTime.set(wanted);
                                lane.get().wakeAt(wanted);
                            } else {
                                ranAt.compareAndSet(null, runtime.now());
                            }
                            again.countDown();
                        }));
        lane.get().wake();
        again.await();
        assertThat(ranAt.get()).isGreaterThanOrEqualTo(requireNonNull(requestedTime.get()));
    }

    /// Otherwise a busy member would not read its peers' responses, and would consider them dead.
    @Test
    void readsTheSocketsBetweenTwoRunsOfALaneThatIsAlwaysDue() throws Exception {
        var runs = new AtomicInteger();
        var readAfter = new CompletableFuture<Integer>();
        var reader =
                new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelActive(ChannelHandlerContext context) {
                        readAfter.complete(runs.get());
                    }
                };
        var listening = listen(reader);
        var lane = new AtomicReference<Lane>();
        lane.set(
                runtime.nonBlockingLane(
                        "busy",
                        () -> {
                            var end = System.nanoTime() + 1_000_000;
                            while (System.nanoTime() < end) {
                                Thread.onSpinWait();
                            }
                            runs.incrementAndGet();
                            lane.get().wake();
                        }));
        lane.get().wake();
        while (runs.get() < 3) {
            Thread.onSpinWait();
        }

        try (var caller = new Socket()) {
            caller.connect(listening.localAddress());
            var before = runs.get();
            assertThat(readAfter.get(60, TimeUnit.SECONDS) - before).isLessThan(10);
        }
        lane.get().close();
    }

    private Channel listen(ChannelInboundHandlerAdapter reader) throws InterruptedException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return new ServerBootstrap()
                .group(eventLoop.group())
                .channelFactory(SocketFamily.TCP::newServerChannel)
                .childHandler(reader)
                .bind(address)
                .sync()
                .channel();
    }

    @Test
    void runsNothingAfterItsEnd() {
        var runs = new AtomicInteger();
        var lane = runtime.nonBlockingLane("quick", runs::incrementAndGet);
        lane.wake();
        lane.close();
        var before = runs.get();
        lane.wake();
        runtime.nonBlockingLane("other", () -> {}).close();
        assertThat(runs.get()).isEqualTo(before);
    }

    @Test
    void canBeEndedFromWithin() throws InterruptedException {
        var ended = new CountDownLatch(1);
        var lane = new AtomicReference<Lane>();
        lane.set(
                runtime.nonBlockingLane(
                        "quick",
                        () -> {
                            lane.get().close();
                            ended.countDown();
                        }));
        lane.get().wake();
        ended.await();
    }
}
