package io.balsa.server.kernel.watch;

import java.util.ArrayDeque;
import java.util.Deque;

/// The work in progress of one owner: a call stack that can be suspended between any two steps.
///
/// Jobs that a step starts finish before that step's own job continues. So the jobs of an owner
/// never interleave, and a job can keep a cursor into the owner's watches while other owners are
/// served.
final class JobStack {
    /// Work that is done in steps. The cost of a step must not grow with the number of watches.
    interface Job {
        /// Does the next step.
        ///
        /// @return whether to call it again
        boolean step();
    }

    private final Deque<Job> stack = new ArrayDeque<>();

    /// A job with a single step.
    static Job once(Runnable action) {
        return () -> {
            action.run();
            return false;
        };
    }

    /// Starts jobs, which run one after the other, and before all that were started earlier.
    void start(Job... jobs) {
        for (var i = jobs.length - 1; i >= 0; i--) {
            stack.push(jobs[i]);
        }
    }

    boolean isEmpty() {
        return stack.isEmpty();
    }

    /// Does the next step. There must be a job.
    void step() {
        var job = stack.getFirst();
        if (!job.step()) {
            stack.removeFirstOccurrence(job);
        }
    }
}
