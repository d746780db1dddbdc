package io.balsa.server.kernel.membership;

/// What happens to the membership without an operator. A member's life cycle has to expect it.
///
/// @param replacesMembers whether a member that returns without data replaces its former self
/// @param removesDeadMembers whether members are removed after a long silence
/// @param promotionDelayNanos how long a learner must be healthy before it becomes a voter
public record Automation(
        boolean replacesMembers, boolean removesDeadMembers, long promotionDelayNanos) {
    /// Only an operator removes members.
    public static final Automation NONE = new Automation(false, false, 0);
}
