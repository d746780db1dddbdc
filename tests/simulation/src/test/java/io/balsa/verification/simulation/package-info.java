/// Whole groups with faults drawn from a seed: a few hundred seeds in every build, thousands with
/// the profile `soak`. Start with `SimulationTest`.
@NullMarked
package io.balsa.verification.simulation;

import org.jspecify.annotations.NullMarked;
