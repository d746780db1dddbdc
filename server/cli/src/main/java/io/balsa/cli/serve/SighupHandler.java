package io.balsa.cli.serve;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.Semaphore;

/// The SIGHUP signals that this process receives, which would otherwise terminate it.
final class SighupHandler {
    private static final int SIGHUP = 1;

    private final Semaphore received = new Semaphore(0);
    private String problem = "";

    private SighupHandler() {}

    /// Starts counting signals. Logs nothing, so that it can be called first of all.
    static SighupHandler install() {
        var hangups = new SighupHandler();
        try {
            if (!hangups.handle()) {
                // The JVM leaves an ignored signal ignored, as under nohup.
                SystemdNotifier.call("signal", JAVA_LONG, SIGHUP, MemorySegment.NULL);
                var _ = hangups.handle();
            }
        } catch (ReflectiveOperationException | IOException unsupported) {
            hangups.problem = String.valueOf(unsupported.getCause());
        }
        return hangups;
    }

    /// `sun.misc.Signal` is the JDK's only API for signals (JEP 260). It is called by reflection,
    /// because javac's warning about it cannot be suppressed.
    ///
    /// @return false if the signal was being ignored
    private boolean handle() throws ReflectiveOperationException {
        var signal = Class.forName("sun.misc.Signal");
        var handler = Class.forName("sun.misc.SignalHandler");
        var release =
                MethodHandles.lookup().bind(received, "release", MethodType.methodType(void.class));
        var before =
                signal.getMethod("handle", signal, handler)
                        .invoke(
                                null,
                                signal.getConstructor(String.class).newInstance("HUP"),
                                MethodHandleProxies.asInterfaceInstance(
                                        handler, MethodHandles.dropArguments(release, 0, signal)));
        return !handler.getField("SIG_IGN").get(null).equals(before);
    }

    /// Runs `action` after each signal, also for those that came earlier. Signals that arrive while
    /// it runs count as one.
    void forEach(Runnable action) {
        if (!problem.isEmpty()) {
            LoggerFactory.getLogger(SighupHandler.class)
                    .warn("SIGHUP will not reload the configuration: {}", problem);
            return;
        }
        Thread.ofPlatform()
                .daemon()
                .name("reload")
                .start(() -> {
                    while (true) {
                        received.acquireUninterruptibly();
                        received.drainPermits();
                        action.run();
                    }
                });
    }
}
