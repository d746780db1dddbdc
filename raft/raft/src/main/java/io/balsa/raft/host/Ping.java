package io.balsa.raft.host;

import io.balsa.raft.net.PeerMessage;

import org.jspecify.annotations.Nullable;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// What a host tells the others once per heartbeat interval.
///
/// @param incarnation random, and different after each restart
/// @param leaders how many groups it leads
/// @param priority its priority as a leader, or [#DRAINING]
record Ping(long incarnation, int leaders, int priority, String address) {
    /// The priority of a host that takes no leaders.
    static final int DRAINING = -1;

    /// The first byte of a ping, among the messages between hosts.
    static final byte KIND = 0;

    private static final int FIXED_BYTES = 1 + Long.BYTES + 2 * Integer.BYTES + Short.BYTES;

    PeerMessage encode() {
        var text = address.getBytes(StandardCharsets.UTF_8);
        var bytes = ByteBuffer.allocate(FIXED_BYTES + text.length);
        bytes.put(KIND)
                .putLong(incarnation)
                .putInt(leaders)
                .putInt(priority)
                .putShort((short) text.length);
        return new PeerMessage.Application(bytes.put(text).flip());
    }

    /// Reads what follows [#KIND]; null if it is no ping. A later version may append to it.
    static @Nullable Ping decode(ByteBuffer bytes) {
        try {
            var incarnation = bytes.getLong();
            var leaders = bytes.getInt();
            var priority = bytes.getInt();
            var text = new byte[Short.toUnsignedInt(bytes.getShort())];
            bytes.get(text);
            return new Ping(
                    incarnation, leaders, priority, new String(text, StandardCharsets.UTF_8));
        } catch (BufferUnderflowException e) {
            return null;
        }
    }
}
