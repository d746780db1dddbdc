package io.balsa.server.kernel.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;

import io.balsa.server.VirtualMembers;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.Map;

@Isolated("all members of a process write to one log")
class SupervisorLogTest {
    private static final Duration A_WHILE = Duration.ofSeconds(10);

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final Logger logger = (Logger) LoggerFactory.getLogger(Supervisor.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void stop() {
        logger.setLevel(null);
        logger.detachAppender(lines);
    }

    @Test
    void warnsOfNothingWhileTheInitialMembersStartOneByOne() {
        for (var settings : VirtualMembers.settingsOfThree(Map.of())) {
            members.start(settings);
            members.advance(A_WHILE);
        }

        assertThat(lines.list)
                .anyMatch(line -> line.getMessage().contains("needs all its initial members"))
                .allMatch(line -> line.getLevel().equals(Level.INFO));
    }

    @Test
    void warnsIfAnEmptyMemberFindsThatItsClusterHasServed() {
        var all = VirtualMembers.settingsOfThree(Map.of()).stream().map(members::start).toList();
        members.advance(A_WHILE);
        all.get(1).crash();
        all.get(2).crash();
        all.get(2).wipe();
        members.advance(A_WHILE);

        all.get(2).start();
        members.advance(A_WHILE);

        assertThat(lines.list)
                .filteredOn(line -> line.getLevel().equals(Level.WARN))
                .anyMatch(line -> line.getMessage().contains("Its cluster has served"));
    }
}
