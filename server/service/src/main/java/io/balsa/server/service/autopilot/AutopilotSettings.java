package io.balsa.server.service.autopilot;

/// What an operator decides about [Autopilot]. The leader's settings apply.
///
/// @param isEnabled whether to change the membership and readmit members. Priorities apply anyway
/// @param stabilizationNanos how long a member must be healthy before it is promoted or given
///   leadership, and unresponsive before another one may take its name or its address
/// @param deadNanos how long a member must be unresponsive before it is removed; 0 for never
/// @param votersMin dead voters are removed only while there are more voters than this
public record AutopilotSettings(
        boolean isEnabled, long stabilizationNanos, long deadNanos, int votersMin) {
    public boolean removesDeadMembers() {
        return isEnabled && deadNanos > 0;
    }
}
