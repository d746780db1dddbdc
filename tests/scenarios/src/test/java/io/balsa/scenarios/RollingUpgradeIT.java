package io.balsa.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// Upgrades a cluster to this build, one member at a time, while a client writes.
///
/// - `-Dupgrade.from=/path/to/balsa` is the launcher of the old version. Without it, this is a
///   rolling restart.
/// - `-Dupgrade.newRequest='PATH JSON'` is a `POST` that needs a command which the old version
///   lacks. It must be rejected until all members are upgraded, and accepted afterwards.
@Tag("nightly")
class RollingUpgradeIT {
    private static final String OLD_LAUNCHER = System.getProperty("upgrade.from", "");
    private static final String NEW_REQUEST = System.getProperty("upgrade.newRequest", "");

    @RegisterExtension private final Cluster cluster = new Cluster();

    private final AtomicInteger acknowledged = new AtomicInteger();

    @Test
    void losesNoAcknowledgedWrite() throws Exception {
        var old = OLD_LAUNCHER.isEmpty() ? MemberCommand.words() : List.of(OLD_LAUNCHER);
        cluster.start(3, member -> member.useCommand(old));
        cluster.awaitLeader();
        var writer = cluster.repeat(this::writeNext);

        for (var member : cluster.members()) {
            upgrade(member);
            if (!NEW_REQUEST.isEmpty() && member.id() < 3) {
                var response = sendNewRequest();
                assertThat(response.isOk()).as("%s", response).isFalse();
                assertThat(response.body()).contains("too old for this command");
            }
        }

        if (!NEW_REQUEST.isEmpty()) {
            cluster.await("the new command is accepted", () -> sendNewRequest().isOk());
        }
        cluster.await(
                "an alarm is raised and cleared",
                () -> alarm(1, "ACTIVATE") && alarm(2, "DEACTIVATE"));
        writer.stop();
        for (var member : cluster.members()) {
            assertHasAllWrites(member);
        }
    }

    /// Writes the first number that has not been acknowledged yet.
    private void writeNext(int attempt) throws InterruptedException {
        var number = acknowledged.get();
        if (cluster.member(attempt % 3 + 1).http().put("number-" + number, "" + number)) {
            acknowledged.incrementAndGet();
        }
        MILLISECONDS.sleep(20);
    }

    private void upgrade(MemberProcess member) throws Exception {
        assertThat(member.terminate()).as("exit code of member %d", member.id()).isZero();
        member.useCommand(MemberCommand.words()).start();
        cluster.awaitResponse(member, "/ready", 200, "\"ready\":true");
        cluster.awaitLeader();
    }

    private MemberHttpClient.Response sendNewRequest() throws InterruptedException {
        var request = NEW_REQUEST.split(" ", 2);
        return cluster.member(1).http().post(request[0], request[1]);
    }

    private boolean alarm(int member, String action) throws InterruptedException {
        var body = "{\"action\":\"%s\",\"alarm\":\"NOSPACE\"}".formatted(action);
        return cluster.member(member).http().post("/v3/maintenance/alarm", body).isOk();
    }

    private void assertHasAllWrites(MemberProcess member) throws Exception {
        var count = acknowledged.get();
        assertThat(count).isPositive();
        Polling.until("the last write", () -> member.http().localValue("number-" + (count - 1)));
        for (var number = 0; number < count; number++) {
            assertThat(member.http().localValue("number-" + number))
                    .as("member %d", member.id())
                    .contains("" + number);
        }
    }
}
