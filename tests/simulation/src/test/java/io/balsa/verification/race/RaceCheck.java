package io.balsa.verification.race;

import io.balsa.raft.node.loop.LaneRaces;
import io.balsa.server.service.watch.WatchRaces;

import org.jetbrains.lincheck.Lincheck;

import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/// Runs a small scenario with real threads in many interleavings. Lincheck's model checker switches
/// threads at every access to shared memory, and reports a failed check or a hang with the
/// interleaving that led to it. It assumes sequential consistency, so it finds no missing fence.
///
/// A program of its own, because Lincheck instruments all classes of its JVM.
public final class RaceCheck {
    /// The threads that hand something over.
    public enum Scenario {
        INBOX,
        CLOSING_INBOX,
        DISK_WRITER,
        APPLIER,
        VALUE_CACHE,
        READ_VIEW,
        WATCH_DELIVERY;

        void run() {
            switch (this) {
                case INBOX -> new LaneRaces().inbox();
                case CLOSING_INBOX -> new LaneRaces().closingInbox();
                case DISK_WRITER -> new LaneRaces().diskWriter();
                case APPLIER -> new LaneRaces().applier();
                case VALUE_CACHE -> StoreRaces.valueCache();
                case READ_VIEW -> StoreRaces.readView();
                case WATCH_DELIVERY -> WatchRaces.delivery();
            }
        }
    }

    private RaceCheck() {}

    /// @param arguments the scenario, and the number of interleavings
    public static void main(String[] arguments) {
        var scenario = Scenario.valueOf(arguments[0]);
        scenario.run(); // Initializes the classes.
        Lincheck.runConcurrentTest(Integer.parseInt(arguments[1]), scenario::run);
    }

    /// Runs `other` on a new thread while this one runs `own`, and waits for both. The checker
    /// first tries to interrupt `own` once, at each point, so pass the side with the window there.
    public static void inParallel(Runnable own, Runnable other) {
        var task = new FutureTask<>(other, true);
        var thread = new Thread(task);
        thread.start();
        own.run();
        join(thread);
        if (task.state() == Future.State.FAILED) {
            throw new AssertionError(task.exceptionNow());
        }
    }

    private static void join(Thread thread) {
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /// An assertion that adds few steps to the interleavings.
    public static void check(boolean holds, String violation) {
        if (!holds) {
            throw new AssertionError(violation);
        }
    }
}
