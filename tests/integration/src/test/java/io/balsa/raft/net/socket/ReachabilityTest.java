package io.balsa.raft.net.socket;

import static io.balsa.raft.testkit.contract.Polling.until;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.net.SocketFamily;
import io.balsa.base.text.RateLimitedLog;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.TransportOptions.TransportLimits;
import io.balsa.raft.net.TransportOptions.TransportTiming;
import io.balsa.raft.net.protocol.Disconnect;
import io.balsa.raft.net.protocol.SocketSettings;
import io.balsa.raft.net.protocol.SocketSettings.SocketEventLoop;
import io.balsa.raft.net.protocol.TrafficKind;
import io.balsa.raft.net.socket.AddressBook.PossibleAddresses;
import io.balsa.raft.peer.PeerAddress;
import io.balsa.raft.testkit.network.Mailbox;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.event.Level;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.SubstituteLogger;

import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

class ReachabilityTest {
    private static final MemberId TWO = MemberId.of(2);
    private static final Disconnect REFUSED = Disconnect.network("connection refused");
    private static final Disconnect REJECTED =
            Disconnect.rejection("it rejected the presented certificate");
    private static final Disconnect UNAVAILABLE = Disconnect.announced(true, "not now");

    /// A member that has stayed connected for 100 ms counts as reachable again.
    private static final TransportTiming TIMING =
            new TransportTiming(
                    TimeUnit.SECONDS.toNanos(5),
                    TimeUnit.MILLISECONDS.toNanos(250),
                    8,
                    TimeUnit.MILLISECONDS.toNanos(5),
                    TimeUnit.MILLISECONDS.toNanos(100));

    private final LinkedBlockingQueue<SubstituteLoggingEvent> lines = new LinkedBlockingQueue<>();
    private final SocketEventLoop eventLoop = SocketEventLoop.open("test");
    private final Mailbox mailbox = new Mailbox();
    private final AtomicLong now = new AtomicLong();
    private final Reachability reachability = reachability();

    private Reachability reachability() {
        var log = new SubstituteLogger("test", lines, false);
        var receivers = new Receivers();
        receivers.join(GroupId.FIRST, mailbox);
        var sockets =
                new SocketSettings(
                        eventLoop, SocketFamily.TCP, TransportLimits.DEFAULT, TIMING, null);
        var rateLimitedLog = new RateLimitedLog(log, now::get);
        var address = PossibleAddresses.of(new PeerAddress("127.0.0.1", 1));
        return new Reachability(TWO, address, sockets, receivers, rateLimitedLog);
    }

    @AfterEach
    void close() {
        eventLoop.close();
    }

    @Test
    void writesOneLineWhenAMemberGoesAndOneWhenItIsBack() throws Exception {
        onLoop(() -> {
            reachability.onConnected(TrafficKind.LEADERSHIP);
            reachability.onConnected(TrafficKind.REPLICATION);
            reachability.onConnected(TrafficKind.SNAPSHOT);
            reachability.onBroken(TrafficKind.LEADERSHIP, Disconnect.network("connection reset"));
            reachability.onBroken(TrafficKind.REPLICATION, Disconnect.network("end of stream"));
            reachability.onBroken(TrafficKind.SNAPSHOT, Disconnect.network("end of stream"));
            for (var attempt = 0; attempt < 10; attempt++) {
                reachability.onBroken(TrafficKind.LEADERSHIP, REFUSED);
                reachability.onBroken(
                        TrafficKind.REPLICATION, Disconnect.network("no route to host"));
                reachability.onBroken(TrafficKind.SNAPSHOT, Disconnect.network("no route to host"));
            }
        });
        assertThat(operatorsLines()).containsExactly("member {} at {} is unreachable: {}");

        onLoop(() -> {
            reachability.onConnected(TrafficKind.LEADERSHIP);
            reachability.onConnected(TrafficKind.REPLICATION);
            reachability.onConnected(TrafficKind.SNAPSHOT);
        });
        until("the second line", () -> operatorsLines().size() == 2);
        assertThat(operatorsLines().getLast()).isEqualTo("member {} at {} is reachable again");
    }

    @Test
    void keepsOnlyValidClientAddresses() {
        reachability.onClientAddress("10.0.0.2:2379");
        reachability.onClientAddress("");
        reachability.onClientAddress("line\r\nforged:2379");
        reachability.onClientAddress("a".repeat(300) + ":2379");

        assertThat(reachability.clientAddress()).isEqualTo(new PeerAddress("10.0.0.2", 2379));
    }

    /// At the start the others may not run yet, and the later reason is the useful one.
    @Test
    void reportsAnotherReasonOnceSomeTimeHasPassed() throws Exception {
        now.addAndGet(TimeUnit.SECONDS.toNanos(30));
        onLoop(() -> {
            reachability.onBroken(TrafficKind.LEADERSHIP, REFUSED);
            now.addAndGet(TimeUnit.SECONDS.toNanos(29));
            reachability.onBroken(TrafficKind.LEADERSHIP, REJECTED);
            now.addAndGet(TimeUnit.SECONDS.toNanos(2));
            reachability.onBroken(TrafficKind.LEADERSHIP, REFUSED);
        });
        assertThat(operatorsLines()).hasSize(1);

        onLoop(() -> {
            reachability.onBroken(TrafficKind.REPLICATION, REJECTED);
            now.addAndGet(TimeUnit.SECONDS.toNanos(31));
            reachability.onBroken(TrafficKind.REPLICATION, REJECTED);
        });
        assertThat(operatorsLines()).hasSize(2);
        assertThat(lines.stream().map(ReachabilityTest::text))
                .anyMatch(text ->
                        text.startsWith(
                                "member 2 at 127.0.0.1:1 is still unreachable: it rejected"
                                        + " the presented certificate"));
    }

    @Test
    void warnsAboutAMemberThatHasNotStartedOnlyAfterHalfAMinute() throws Exception {
        failTwice(REFUSED);
        assertThat(levels()).containsExactly(Level.INFO);

        now.addAndGet(TimeUnit.SECONDS.toNanos(30));
        failTwice(REFUSED);

        assertThat(levels()).containsExactly(Level.INFO, Level.WARN);
    }

    @Test
    void warnsAboutAProcessThatHasNotJoinedOnlyAfterHalfAMinute() throws Exception {
        failTwice(UNAVAILABLE);
        assertThat(levels()).containsExactly(Level.INFO);

        now.addAndGet(TimeUnit.SECONDS.toNanos(30));
        failTwice(UNAVAILABLE);
        assertThat(levels()).containsExactly(Level.INFO, Level.WARN);
    }

    @Test
    void warnsAtOnceAboutARejectionAtTheStart() throws Exception {
        failTwice(REJECTED);

        assertThat(levels()).containsExactly(Level.WARN);
    }

    @Test
    void aRestartIsNoCauseForAWarningUnlessItTakesLong() throws Exception {
        now.addAndGet(TimeUnit.HOURS.toNanos(1));
        onLoop(() -> reachability.onConnected(TrafficKind.LEADERSHIP));
        failTwice(UNAVAILABLE);
        failTwice(Disconnect.network("connection reset by peer"));
        assertThat(levels()).containsExactly(Level.INFO);

        now.addAndGet(TimeUnit.SECONDS.toNanos(30));
        failTwice(REFUSED);

        assertThat(levels()).containsExactly(Level.INFO, Level.WARN);
    }

    @Test
    void saysNothingAboutARemovedMember() throws Exception {
        now.addAndGet(TimeUnit.HOURS.toNanos(1));
        reachability.setRemoved(true);

        failTwice(REFUSED);

        assertThat(levels()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "finishConnect(..) failed with error(-111): Connection refused: /127.0.0.1:2380",
                "connect(..) failed: Connection refused: two.example/[0:0:0:0:0:0:0:1]:2380",
                "Connection refused: localhost/127.0.0.1:2380"
            })
    void reasonsOmitTheSystemCallAndTheAddress(String message) {
        assertThat(Disconnect.of(new ConnectException(message))).isEqualTo(REFUSED);
    }

    private void failTwice(Disconnect reason) throws Exception {
        onLoop(() -> {
            reachability.onBroken(TrafficKind.LEADERSHIP, reason);
            reachability.onBroken(TrafficKind.REPLICATION, reason);
        });
    }

    private List<Level> levels() {
        return lines.stream()
                .map(SubstituteLoggingEvent::getLevel)
                .filter(level -> level != Level.DEBUG)
                .toList();
    }

    private static String text(SubstituteLoggingEvent line) {
        return MessageFormatter.basicArrayFormat(line.getMessage(), line.getArgumentArray());
    }

    /// A connection that repeatedly opens and closes is reported as one incident, but the core is
    /// told each time.
    @Test
    void treatsAFlappingMemberAsUnreachable() throws Exception {
        onLoop(() -> {
            for (var time = 0; time < 5; time++) {
                reachability.onConnected(TrafficKind.LEADERSHIP);
                reachability.onConnected(TrafficKind.REPLICATION);
                reachability.onConnected(TrafficKind.SNAPSHOT);
                reachability.onBroken(TrafficKind.LEADERSHIP, Disconnect.network("reset"));
                reachability.onBroken(TrafficKind.REPLICATION, Disconnect.network("reset"));
                reachability.onBroken(TrafficKind.SNAPSHOT, Disconnect.network("reset"));
            }
        });

        assertThat(operatorsLines()).hasSize(1);
        assertThat(mailbox.unreachable()).hasSize(15);
    }

    private void onLoop(Runnable task) throws Exception {
        eventLoop.loop().submit(task).get();
    }

    private List<String> operatorsLines() {
        return lines.stream()
                .filter(line -> line.getLevel() != Level.DEBUG)
                .map(SubstituteLoggingEvent::getMessage)
                .toList();
    }
}
