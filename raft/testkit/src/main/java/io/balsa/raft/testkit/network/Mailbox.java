package io.balsa.raft.testkit.network;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerTransport.Receiver;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;

/// A receiver that stores everything that it gets.
public final class Mailbox implements Receiver {
    /// A message with its sender.
    public record Mail(MemberId from, PeerMessage message) {}

    private final Collection<Mail> mail = new ConcurrentLinkedQueue<>();
    private final Collection<MemberId> unreachable = new ConcurrentLinkedQueue<>();
    private final Collection<MemberId> disconnected = new ConcurrentLinkedQueue<>();

    @Override
    public void onMessage(MemberId from, PeerMessage message) {
        mail.add(new Mail(from, message));
    }

    @Override
    public void onUnreachable(MemberId member) {
        unreachable.add(member);
    }

    @Override
    public void onDisconnected(MemberId member) {
        disconnected.add(member);
    }

    /// The messages so far, in order.
    public List<Mail> mail() {
        return List.copyOf(mail);
    }

    /// The members that were reported as unreachable, once for each report.
    public List<MemberId> unreachable() {
        return List.copyOf(unreachable);
    }

    /// The members that were reported as disconnected, once for each report.
    public List<MemberId> disconnected() {
        return List.copyOf(disconnected);
    }

    /// Whether `message` has arrived, from any member.
    public boolean hasMessage(PeerMessage message) {
        return mail.stream().anyMatch(each -> each.message().equals(message));
    }

    /// Forgets all messages.
    public void clear() {
        mail.clear();
        unreachable.clear();
        disconnected.clear();
    }
}
