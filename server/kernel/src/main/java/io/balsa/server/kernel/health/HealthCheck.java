package io.balsa.server.kernel.health;

import io.balsa.wire.v1.ClusterHealth;
import io.balsa.wire.v1.ClusterHealth.Problem.Kind;
import io.balsa.wire.v1.HealthReport;

import java.time.Duration;
import java.util.List;

/// What a feature adds to the cluster's verdict. Its methods must not block.
public interface HealthCheck {
    /// Adds to the report that this member sends to the others.
    void describe(HealthReport.Builder report);

    /// Adds figures and problems to the verdict. Only the leader calls it.
    ///
    /// @param reports the latest of every member, including `leader`
    void assess(
            HealthReport leader,
            List<HealthReport> reports,
            ClusterHealth.Builder verdict,
            Problems problems);

    /// Receives the problems that a check finds.
    @FunctionalInterface
    interface Problems {
        /// Adds a problem of the cluster.
        ///
        /// @param what a sentence, without its capital and its period
        void add(Kind kind, String what, String remedy);
    }

    /// A duration as the description of a problem gives it, such as `3 hours`.
    static String duration(long seconds) {
        var time = Duration.ofSeconds(seconds);
        if (time.toDays() >= 2) {
            return time.toDays() + " days";
        }
        if (time.toHours() >= 2) {
            return time.toHours() + " hours";
        }
        return time.toMinutes() >= 2 ? time.toMinutes() + " minutes" : seconds + " s";
    }
}
