package io.balsa.raft.host;

import io.balsa.raft.model.GroupId;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/// Puts the group before each message. Routine events such as elections are logged at DEBUG instead
/// of INFO, because a host has them by the thousand.
final class GroupLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1;
    private static final Logger LOG = LoggerFactory.getLogger("io.balsa.raft.group");

    private final long group;

    GroupLogger(GroupId group) {
        this.group = group.value();
        name = LOG.getName();
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level,
            @Nullable Marker marker,
            String pattern,
            Object @Nullable [] arguments,
            @Nullable Throwable cause) {
        var message = MessageFormatter.basicArrayFormat(pattern, arguments);
        var line = "group " + group + ": " + message;
        switch (level) {
            case ERROR -> LOG.error(line, cause);
            case WARN -> LOG.warn(line, cause);
            case INFO, DEBUG -> LOG.debug(line, cause);
            case TRACE -> LOG.trace(line, cause);
        }
    }

    @Override
    protected @Nullable String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    public boolean isTraceEnabled() {
        return LOG.isTraceEnabled();
    }

    @Override
    public boolean isDebugEnabled() {
        return LOG.isDebugEnabled();
    }

    @Override
    public boolean isInfoEnabled() {
        return LOG.isDebugEnabled();
    }

    @Override
    public boolean isWarnEnabled() {
        return LOG.isWarnEnabled();
    }

    @Override
    public boolean isErrorEnabled() {
        return LOG.isErrorEnabled();
    }
}
