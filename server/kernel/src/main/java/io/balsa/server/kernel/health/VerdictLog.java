package io.balsa.server.kernel.health;

import static java.util.concurrent.TimeUnit.SECONDS;
import static java.util.stream.Collectors.joining;

import io.balsa.wire.v1.ClusterHealth;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.Locale;

/// Logs the leader's verdict when it has changed and stayed that way, so that a start or a restart
/// logs nothing. Not thread-safe.
final class VerdictLog {
    private static final Logger LOG = LoggerFactory.getLogger(HealthMonitor.class);
    private static final long STEADY_NANOS = SECONDS.toNanos(30);

    private List<?> logged = List.of();
    private List<?> current = List.of();
    private long currentSince;

    /// What distinguishes verdicts, apart from figures that change all the time.
    static List<?> summary(ClusterHealth verdict) {
        return List.of(
                verdict.getTerm(),
                verdict.getMembersCount(),
                verdict.getFailuresTolerated(),
                problems(verdict));
    }

    private static List<?> problems(ClusterHealth verdict) {
        return verdict.getProblemsList().stream()
                .map(problem -> List.of(problem.getKind(), problem.getMember()))
                .toList();
    }

    /// @param verdict null unless this member is the leader
    void update(@Nullable ClusterHealth verdict, long now) {
        var problems = verdict == null ? logged : problems(verdict);
        if (verdict == null || !problems.equals(current)) {
            current = problems;
            currentSince = now;
        } else if (now - currentSince >= STEADY_NANOS && !current.equals(logged)) {
            logged = current;
            log(verdict);
        }
    }

    private static void log(ClusterHealth verdict) {
        if (verdict.getProblemsCount() == 0) {
            LOG.info("the cluster is healthy again");
            return;
        }
        LOG.warn(
                "the cluster is {}. {}",
                verdict.getStatus().name().toLowerCase(Locale.ROOT),
                verdict.getProblemsList().stream()
                        .map(problem -> problem.getDescription() + " " + problem.getRemedy())
                        .collect(joining(" ")));
    }
}
