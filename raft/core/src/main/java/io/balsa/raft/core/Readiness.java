package io.balsa.raft.core;

/// What a follower tells its leader about its fitness to lead and to be promoted.
///
/// @param priority its [ProtocolOptions#priority]
/// @param applies whether its state machine keeps up ([Event.ApplyChanged])
/// @param acceptsPromotion whether it may be promoted automatically ([Switches#promote])
public record Readiness(int priority, boolean applies, boolean acceptsPromotion) {
    public static final Readiness DEFAULT = new Readiness(ProtocolOptions.PRIORITY_MAX, true, true);

    /// The end of a message's text.
    String suffix() {
        return (applies ? "" : ", not applying") + (acceptsPromotion ? "" : ", declines promotion");
    }
}
