/// Whole groups with faults drawn from a seed: a few hundred seeds in every build, more in the
/// nightly tier. Start with `SimulationTest`.
@NullMarked
package io.balsa.verification.simulation;

import org.jspecify.annotations.NullMarked;
