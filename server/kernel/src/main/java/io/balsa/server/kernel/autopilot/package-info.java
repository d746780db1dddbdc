/// What the leader does in place of an operator: [Autopilot].
///
/// What a member does for itself, to found, join and rejoin a cluster, is in the package `join`.
@NullMarked
package io.balsa.server.kernel.autopilot;

import org.jspecify.annotations.NullMarked;
