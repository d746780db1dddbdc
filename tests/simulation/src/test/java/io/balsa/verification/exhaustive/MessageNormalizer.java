package io.balsa.verification.exhaustive;

import io.balsa.raft.core.Effect;
import io.balsa.raft.core.Message;
import io.balsa.raft.model.EntryId;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/// Removes from messages what this search does not model. The first is the last log entry in
/// responses to a candidate, which only makes the candidate wait longer. The other is the value of
/// stamps, except whether the leader was waiting for responses to the message when it stamped it.
final class MessageNormalizer {
    private static final String STAMP = "stamp";
    private static final long EARLY = 0;
    private static final long LATE = 1;

    private MessageNormalizer() {}

    /// @param isLate whether the sender is a leader that is waiting for a response to this message
    static Message of(Message message, boolean isLeader, boolean isLate) {
        if (message
                instanceof Message.Vote(var term, var granted, var unproven, _, var unprovenId)) {
            return new Message.Vote(term, granted, unproven, EntryId.NONE, unprovenId);
        }
        if (!isStamped(message)) {
            return message;
        }
        if (isLeader) {
            return withStamp(message, isLate ? LATE : EARLY);
        }
        return stampOf(message) == LATE ? message : withStamp(message, EARLY);
    }

    static Effect.Persist of(Effect.Persist write, boolean isLeader, boolean isLate) {
        var then =
                write.then().stream()
                        .map(send ->
                                new Effect.Send(send.to(), of(send.message(), isLeader, isLate)))
                        .toList();
        return new Effect.Persist(
                write.sequence(), write.ballot(), write.snapshot(), write.log(), then);
    }

    /// The response as the leader receives it. A response to a late message gets the stamp `fresh`.
    /// A conflict never does, because it may be a duplicate.
    static Message received(Message response, long fresh) {
        return isStamped(response)
                        && !(response instanceof Message.Conflict)
                        && stampOf(response) == LATE
                ? withStamp(response, fresh)
                : response;
    }

    private static boolean isStamped(Message message) {
        return Arrays.stream(message.getClass().getRecordComponents())
                .anyMatch(part -> part.getName().equals(STAMP));
    }

    private static long stampOf(Message message) {
        for (var part : message.getClass().getRecordComponents()) {
            if (part.getName().equals(STAMP)) {
                return (Long) value(part, message);
            }
        }
        throw new IllegalArgumentException("no stamp in " + message);
    }

    private static Message withStamp(Message message, long stamp) {
        var type = message.getClass();
        var parts = type.getRecordComponents();
        var types = Arrays.stream(parts).map(RecordComponent::getType).toArray(Class<?>[]::new);
        var values =
                Arrays.stream(parts)
                        .map(part -> part.getName().equals(STAMP) ? stamp : value(part, message))
                        .toArray();
        try {
            return type.getDeclaredConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException closed) {
            throw new IllegalStateException(closed);
        }
    }

    private static Object value(RecordComponent part, Message message) {
        try {
            return part.getAccessor().invoke(message);
        } catch (ReflectiveOperationException closed) {
            throw new IllegalStateException(closed);
        }
    }
}
