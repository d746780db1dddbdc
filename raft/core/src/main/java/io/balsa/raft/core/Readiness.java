package io.balsa.raft.core;

/// What a follower tells its leader about its fitness to lead, to be promoted and to take entries.
///
/// @param priority its [ProtocolOptions#priority]
/// @param applies whether its state machine keeps up ([Event.ApplyChanged])
/// @param acceptsPromotion whether it may be promoted automatically ([Switches#promote])
/// @param roomBytes how much more payload its disk has room for ([Event.RoomChanged])
public record Readiness(int priority, boolean applies, boolean acceptsPromotion, long roomBytes) {
    /// The room of a follower that can take whatever the leader may have in flight.
    public static final long AMPLE_ROOM = Long.MAX_VALUE;

    public static final Readiness DEFAULT = new Readiness(ProtocolOptions.PRIORITY_MAX, true, true);

    /// The readiness of a follower with ample room.
    public Readiness(int priority, boolean applies, boolean acceptsPromotion) {
        this(priority, applies, acceptsPromotion, AMPLE_ROOM);
    }

    /// The end of a message's text.
    String suffix() {
        return (applies ? "" : ", not applying")
                + (acceptsPromotion ? "" : ", declines promotion")
                + (roomBytes == AMPLE_ROOM ? "" : ", room=" + roomBytes);
    }
}
