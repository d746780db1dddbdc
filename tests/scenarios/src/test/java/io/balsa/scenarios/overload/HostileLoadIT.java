package io.balsa.scenarios.overload;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.LiveHeap;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.ShellCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/// A soak test: three members with small heaps serve honest clients under a rotation of attacks.
/// The honest p99 latency must stay within an order of magnitude of its calm value, memory use must
/// stay level, and no member may exit.
///
/// `-Dload.seconds=3600` sets the length, which is at least 100 s. It is divided into 20 periods,
/// or into minutes if those are shorter. The first tenth has no attacks.
@Tag("nightly")
@Isolated
class HostileLoadIT {
    private static final int LENGTH_SECONDS = Integer.getInteger("load.seconds", 100);
    private static final Duration PERIOD = Duration.ofSeconds(Math.min(LENGTH_SECONDS / 20, 60));

    /// The whole heap is committed at the start, so that any growth of the process is a leak.
    private static final String JAVA_OPTIONS =
            System.getProperty("scenario.javaOptions", "-Xms256m -Xmx256m -XX:+AlwaysPreTouch");

    /// Below this, the p99 measures the machine.
    private static final long P99_FLOOR_MICROS = 20_000;

    private static final List<Map.Entry<MemoryAttack, Integer>> ATTACKS =
            List.of(
                    Map.entry(MemoryAttack.UNFINISHED_BODIES, 100),
                    Map.entry(MemoryAttack.MANY_FIELDS, 4),
                    Map.entry(MemoryAttack.UNREAD_RESPONSES, 100),
                    Map.entry(MemoryAttack.UNREAD_RANGES, 10),
                    Map.entry(MemoryAttack.UNFINISHED_CALLS, 100));

    @RegisterExtension private final Cluster cluster = new Cluster();

    private final List<HonestClients> honest = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();
    private int requests;

    /// The measurements of one period: the worst p99 of any member, and the memory of each.
    private record Sample(long p99Micros, List<Long> heapMebibytes, List<Long> rssMebibytes) {}

    @Test
    @Timeout(value = 24, unit = HOURS) // The length is a parameter.
    void latencyAndMemoryStayLevel() throws Exception {
        assertThat(LENGTH_SECONDS).as("load.seconds").isGreaterThanOrEqualTo(100);
        start();
        var deadline = System.nanoTime() + SECONDS.toNanos(LENGTH_SECONDS);
        var calm = new ArrayList<Sample>();
        var attacked = new ArrayList<Sample>();

        while (calm.size() < LENGTH_SECONDS / PERIOD.toSeconds() / 10) {
            MILLISECONDS.sleep(PERIOD.toMillis());
            calm.add(sample("calm"));
        }
        for (var i = 0; i < 3 || System.nanoTime() - deadline < 0; i++) {
            var attack = ATTACKS.get(i % ATTACKS.size());
            HostileClients.run(
                    cluster.member(i % 3 + 1),
                    attack.getKey(),
                    attack.getValue(),
                    PERIOD.dividedBy(2));
            MILLISECONDS.sleep(PERIOD.toMillis() / 2);
            attacked.add(sample(attack.getKey().name()));
        }

        assertThat(median(attacked, Sample::p99Micros))
                .as("p99 in microseconds under attack")
                .isLessThanOrEqualTo(
                        10 * Math.max(median(calm, Sample::p99Micros), P99_FLOOR_MICROS));
        for (var member : cluster.members()) {
            var index = member.id() - 1;
            assertLevel(
                    "heap of member " + member.id(), attacked, it -> it.heapMebibytes().get(index));
            assertLevel(
                    "RSS of member " + member.id(), attacked, it -> it.rssMebibytes().get(index));
        }
        assertThat(requests).isPositive();
        assertThat(errors)
                .as("errors in %d requests", requests)
                .hasSizeLessThanOrEqualTo(requests / 1_000);
    }

    private void start() throws Exception {
        var launcher = MemberCommand.installLauncher(cluster.directory(), JAVA_OPTIONS);
        cluster.start(
                3, member -> member.useCommand(launcher).set("internal.check_contracts", false));
        var leader = cluster.awaitLeader();
        for (var i = 0; i < 10; i++) {
            cluster.put(leader, i == 0 ? "large" : "" + i, "x".repeat(1_000_000));
        }
        cluster.members().forEach(member -> honest.add(new HonestClients(cluster, member, 2)));
    }

    private Sample sample(String label) throws IOException {
        cluster.requireRunning();
        var p99Micros = 0L;
        for (var clients : honest) {
            var report = clients.report();
            requests += report.requests();
            errors.addAll(report.errors());
            p99Micros = Math.max(p99Micros, report.p99().toNanos() / 1_000);
        }
        var heaps = new ArrayList<Long>();
        var rss = new ArrayList<Long>();
        for (var member : cluster.members()) {
            heaps.add(LiveHeap.of(member).bytes() >> 20);
            rss.add(Long.parseLong(ShellCommand.run("ps -o rss= -p " + member.pid())) / 1_024);
        }
        var sample = new Sample(p99Micros, heaps, rss);
        System.out.printf(
                "%-17s %s; so far %d requests, %d errors%n",
                label, sample, requests, errors.size());
        return sample;
    }

    /// Compares the first third of the samples with the last third.
    private static void assertLevel(
            String what, List<Sample> samples, ToLongFunction<Sample> mebibytes) {
        var third = Math.ceilDiv(samples.size(), 3);
        var early = median(samples.subList(0, third), mebibytes);
        var late = median(samples.reversed().subList(0, third), mebibytes);
        assertThat(late)
                .as("%s, initially %d MiB", what, early)
                .isLessThanOrEqualTo(early + early / 4 + 20);
    }

    private static long median(List<Sample> samples, ToLongFunction<Sample> value) {
        return samples.stream().mapToLong(value).sorted().toArray()[(samples.size() - 1) / 2];
    }
}
