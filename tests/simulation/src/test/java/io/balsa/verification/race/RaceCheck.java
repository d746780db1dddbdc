package io.balsa.verification.race;

import io.balsa.raft.node.loop.LaneRaces;
import io.balsa.server.kernel.watch.WatchRaces;

import org.jetbrains.lincheck.Lincheck;
import org.jetbrains.lincheck.LincheckSettings;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/// Runs a small scenario with real threads in many interleavings. Lincheck's model checker switches
/// threads at every access to shared memory, and reports a failed check or a hang with the
/// interleaving that led to it. It assumes sequential consistency, so it finds no missing fence.
///
/// A program of its own, because Lincheck instruments all classes of its JVM.
public final class RaceCheck {
    /// The line that is printed for each interleaving.
    public static final String INTERLEAVING = "interleaving";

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

    /// Lincheck switches threads only at shared objects. It takes what a new thread refers to for
    /// local, unless a static field refers to it too.
    @SuppressWarnings("unused")
    private static volatile Runnable[] shared = {};

    private RaceCheck() {}

    /// The arguments are the scenario, and the number of interleavings.
    public static void main(String[] arguments) {
        var scenario = Scenario.valueOf(arguments[0]);
        // Under instrumentation, this would take so long that it counts as a hang.
        var _ = LoggerFactory.getILoggerFactory();
        // By default, a loop of over ten iterations counts as spinning, and ends the exploration.
        // Only the lane of the inbox does spin.
        var iterations = scenario == Scenario.INBOX ? 10 : 1_000;
        Lincheck.runConcurrentTestInternal$lincheck(
                Integer.parseInt(arguments[1]),
                new LincheckSettings(true, iterations, 5 * iterations, 20),
                () -> {
                    System.out.println(INTERLEAVING);
                    scenario.run();
                });
    }

    /// Runs each on a new thread, and waits for both.
    public static void inParallel(Runnable one, Runnable other) {
        shared = new Runnable[] {one, other};
        var tasks = List.of(new FutureTask<>(one, true), new FutureTask<>(other, true));
        var first = new Thread(tasks.getFirst());
        var second = new Thread(tasks.getLast());
        first.start(); // Lincheck would not notice a start through a method reference.
        second.start();
        join(first);
        join(second);
        for (var task : tasks) {
            if (task.state() == Future.State.FAILED) {
                throw new AssertionError(task.exceptionNow());
            }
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
