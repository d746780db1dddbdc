/// The guarantees that a simulation checks, one class each.
@NullMarked
package io.balsa.simulator.property;

import org.jspecify.annotations.NullMarked;
