package io.balsa.raft.node.loop;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.Message;
import io.balsa.raft.core.Readiness;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.space.LogAccount;

import org.jspecify.annotations.Nullable;

import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Keeps a follower within the room on its disk. Runs on the event loop only.
///
/// The follower's responses say how much room it has, and the leader sends no more. Entries can
/// still arrive without room: it may have shrunk, other groups may have taken it, or the leader is
/// of a version that ignores it. The follower then takes the entries that fit, which is a message
/// that the leader could have sent, and refuses the rest. The last refused entries are offered
/// again with their sender's next message, which shows the leader what is missing sooner than a
/// timeout.
final class FollowerRoom {
    private final LogAccount account;
    private final long ampleBytes;
    private final Consumer<Event> core;
    private final BiConsumer<MemberId, PeerMessage.Protocol> deliver;
    private long reportedBytes = Readiness.AMPLE_ROOM;
    private @Nullable Refused refused;

    private record Refused(MemberId from, PeerMessage.Protocol message) {}

    /// @param ampleBytes the most that a leader has in flight
    /// @param deliver processes a message that is not refused
    FollowerRoom(
            LogAccount account,
            long ampleBytes,
            Consumer<Event> core,
            BiConsumer<MemberId, PeerMessage.Protocol> deliver) {
        this.account = account;
        this.ampleBytes = ampleBytes;
        this.core = core;
        this.deliver = deliver;
    }

    /// Handles every message of the protocol. A refused one of another sender is forgotten: that
    /// may be a leader that has died, and its message would delay the election.
    void receive(MemberId from, PeerMessage.Protocol message) {
        var last = refused;
        if (last != null) {
            refused = null;
            if (last.from.equals(from)) {
                offer(from, last.message);
            }
        }
        offer(from, message);
    }

    private void offer(MemberId from, PeerMessage.Protocol message) {
        var entries = message.entries();
        if (entries.isEmpty()) {
            if (message.message() instanceof Message.Heartbeat) {
                report();
            }
            deliver.accept(from, message);
            return;
        }
        var room = account.room();
        var bytes = 0L;
        var fitting = 0;
        while (fitting < entries.size() && bytes < room) {
            bytes += entries.get(fitting++).payloadBytes();
        }
        if (fitting == 0 || !account.take(bytes)) {
            refused = new Refused(from, message);
            return;
        }
        report();
        if (fitting < entries.size()) {
            refused = new Refused(from, part(message, fitting, entries.size()));
        }
        deliver.accept(from, fitting < entries.size() ? part(message, 0, fitting) : message);
    }

    /// The message with only the entries from position `first` up to `end`, exclusive.
    private static PeerMessage.Protocol part(PeerMessage.Protocol message, int first, int end) {
        var append = (Message.AppendEntries) message.message();
        var base = append.entries().previous().index();
        var slice = append.entries().part(base + first, base + end);
        return new PeerMessage.Protocol(
                new Message.AppendEntries(append.term(), slice, append.commit(), append.stamp()),
                message.entries().subList(first, end));
    }

    private void report() {
        var room = account.room();
        var bytes = room < ampleBytes ? room : Readiness.AMPLE_ROOM;
        if (bytes != reportedBytes) {
            reportedBytes = bytes;
            core.accept(new Event.RoomChanged(bytes));
        }
    }

    /// The memory of the message that waits to be offered again.
    long refusedBytes() {
        return refused == null ? 0 : refused.message.bytes();
    }
}
