package io.balsa.base.thread;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayDeque;
import java.util.Deque;

/// Closes everything that was opened for a member, in reverse order.
public final class OpenResources implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OpenResources.class);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /// Registers `part` to be closed.
    public synchronized <T extends AutoCloseable> T add(T part) {
        open.push(part);
        return part;
    }

    /// Unregisters `part`, because its ownership has been transferred.
    public synchronized void release(AutoCloseable part) {
        open.remove(part);
    }

    /// Unregisters everything.
    public synchronized void releaseAll() {
        open.clear();
    }

    /// Closes everything that is left. A failure of one does not affect the others.
    @Override
    public synchronized void close() {
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Throwable failure) {
                LOG.warn("could not close a resource of this member", failure);
            }
        }
    }
}
