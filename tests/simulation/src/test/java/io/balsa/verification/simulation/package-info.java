/// Whole groups with faults that are drawn from a seed: some hundred seeds in every build,
/// thousands with the profile `soak`. Start with `SimulationTest`.
@NullMarked
package io.balsa.verification.simulation;

import org.jspecify.annotations.NullMarked;
