package io.balsa.verification.exhaustive;

import io.balsa.raft.core.Message;
import io.balsa.raft.model.MemberId;

/// A message that was sent.
///
/// @param deadFrom the receiver ignores the message as soon as this term is on its disk
record SentMessage(MemberId from, MemberId to, Message message, long deadFrom)
        implements HistoryItem {
    SentMessage(MemberId from, MemberId to, Message message) {
        this(from, to, message, deadFrom(message));
    }

    private static long deadFrom(Message message) {
        return switch (message) {
            case Message.Vote vote when !vote.granted() -> message.term();
            case Message.Vote _,
                    Message.Appended _,
                    Message.Buffered _,
                    Message.Conflict _,
                    Message.HeartbeatResponse _,
                    Message.RequestReadIndex _,
                    Message.ReadIndex _ ->
                    message.term() + 1;
            default -> Long.MAX_VALUE;
        };
    }

    /// Whether `to` ignores this message from now on. Its term never falls below `durableTerm`.
    boolean isDead(long durableTerm) {
        return durableTerm >= deadFrom;
    }
}
