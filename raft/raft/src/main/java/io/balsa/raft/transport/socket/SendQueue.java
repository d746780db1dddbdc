package io.balsa.raft.transport.socket;

import io.balsa.raft.transport.TransportLimits;
import io.balsa.raft.transport.message.OutboundMessage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// The bounded FIFO queue of messages for one member. Any thread adds messages, and the event loop
/// removes them.
///
/// It holds references to the log's payloads, which are copied only when a frame is written.
final class SendQueue {
    /// What happened to a message.
    enum Verdict {
        QUEUED,
        /// Dropped: the first message to find the queue full.
        FULL_NOW,
        /// Dropped like those before it, because the queue is full or closed.
        DROPPED
    }

    private final TransportLimits limits;
    private final ArrayDeque<OutboundMessage> messages = new ArrayDeque<>();
    private long bytes;
    private boolean shut = true;
    private boolean overflowed;

    SendQueue(TransportLimits limits) {
        this.limits = limits;
    }

    synchronized Verdict offer(OutboundMessage message) {
        if (shut) {
            return Verdict.DROPPED;
        }
        if (!messages.isEmpty()
                && (messages.size() >= limits.queuedMessagesMax()
                        || bytes + message.bytes() > limits.queuedBytesMax())) {
            var isFirst = !overflowed;
            overflowed = true;
            return isFirst ? Verdict.FULL_NOW : Verdict.DROPPED;
        }
        messages.add(message);
        bytes += message.bytes();
        return Verdict.QUEUED;
    }

    /// Removes enough messages for one frame; none if the queue is empty.
    synchronized List<OutboundMessage> take() {
        var taken = new ArrayList<OutboundMessage>();
        var remaining = (long) limits.frameBytesTarget();
        for (var next = messages.peek(); next != null; next = messages.peek()) {
            remaining -= next.bytes();
            if (remaining < 0 && !taken.isEmpty()) {
                break;
            }
            taken.add(messages.remove());
            bytes -= next.bytes();
        }
        overflowed &= !messages.isEmpty();
        return taken;
    }

    synchronized void open() {
        shut = false;
    }

    /// Drops all messages, and further ones until the queue is opened. Returns how many were
    /// dropped.
    synchronized int shut() {
        var dropped = messages.size();
        shut = true;
        messages.clear();
        bytes = 0;
        overflowed = false;
        return dropped;
    }
}
