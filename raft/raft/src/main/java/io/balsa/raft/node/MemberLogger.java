package io.balsa.raft.node;

import io.balsa.raft.model.GroupId;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The events of one member that an operator should see, with SLF4J's patterns. It is no [Logger]
/// itself, because the base classes for one differ between SLF4J 1.7 and 2.
public final class MemberLogger {
    private static final Logger GROUPS = LoggerFactory.getLogger("io.balsa.raft.group");

    private final Logger log;
    private final @Nullable GroupId group;

    private MemberLogger(Logger log, @Nullable GroupId group) {
        this.log = log;
        this.group = group;
    }

    public static MemberLogger of(Logger log) {
        return new MemberLogger(log, null);
    }

    /// Puts the group before each message. Routine events such as elections are logged at DEBUG
    /// instead of INFO, because a host has them by the thousand.
    public static MemberLogger of(GroupId group) {
        return new MemberLogger(GROUPS, group);
    }

    public void debug(String pattern, @Nullable Object... arguments) {
        if (log.isDebugEnabled()) {
            log.debug(prefixed(pattern), arguments);
        }
    }

    public void info(String pattern, @Nullable Object... arguments) {
        if (group == null) {
            log.info(pattern, arguments);
        } else {
            debug(pattern, arguments);
        }
    }

    public void warn(String pattern, @Nullable Object... arguments) {
        log.warn(prefixed(pattern), arguments);
    }

    public void error(String pattern, @Nullable Object... arguments) {
        log.error(prefixed(pattern), arguments);
    }

    private String prefixed(String pattern) {
        return group == null ? pattern : "group " + group.value() + ": " + pattern;
    }
}
