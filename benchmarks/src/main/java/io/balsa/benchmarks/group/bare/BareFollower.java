package io.balsa.benchmarks.group.bare;

import io.balsa.benchmarks.group.contender.KeyValueTable;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/// Reads the available bytes, makes them durable with one write, and acknowledges with its total
/// number of commands.
final class BareFollower {
    static final int BATCH_BYTES_MAX = 4 << 20;

    private final SocketChannel leader;
    private final Journal journal;
    private final KeyValueTable table = new KeyValueTable();
    private final ByteBuffer incoming = ByteBuffer.allocateDirect(BATCH_BYTES_MAX);
    private final ByteBuffer response = ByteBuffer.allocateDirect(Long.BYTES);
    private long commands;

    BareFollower(SocketChannel leader, Journal journal) {
        this.leader = leader;
        this.journal = journal;
    }

    void start() {
        Thread.ofPlatform().daemon().name("follower").start(this::run);
    }

    private void run() {
        try {
            while (leader.read(incoming) >= 0) {
                processBatch();
            }
        } catch (IOException _) {
            // The leader closed the connection at the end of the run.
        }
    }

    private void processBatch() throws IOException {
        incoming.flip();
        var whole = completeCommandBytes(incoming);
        if (whole > 0) {
            journal.append(incoming.slice(0, whole));
            response.clear().putLong(commands).flip();
            leader.write(response);
            apply(whole);
        }
        incoming.compact();
    }

    /// The length in bytes of all complete commands. Adds their count to `commands`.
    private int completeCommandBytes(ByteBuffer bytes) {
        var end = 0;
        while (end + Integer.BYTES <= bytes.limit()
                && end + Integer.BYTES + bytes.getInt(end) <= bytes.limit()) {
            end += Integer.BYTES + bytes.getInt(end);
            commands++;
        }
        return end;
    }

    private void apply(int end) {
        while (incoming.position() < end) {
            var length = incoming.getInt();
            table.put(incoming.slice(incoming.position(), length));
            incoming.position(incoming.position() + length);
        }
    }
}
