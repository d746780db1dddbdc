/// What the leader does in place of an operator. Start with [AutopilotFeature], then [Autopilot].
///
/// What a member does for itself, to found, join and rejoin a cluster, is in `kernel.lifecycle`.
@NullMarked
package io.balsa.server.features.autopilot;

import org.jspecify.annotations.NullMarked;
