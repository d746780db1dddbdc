/// Whole clusters with their clients, under faults drawn from a seed. Start with
/// `ServerSimulationTest`.
@NullMarked
package io.balsa.verification.server;

import org.jspecify.annotations.NullMarked;
