/// The faults that a simulation injects.
@NullMarked
package io.balsa.simulator.fault;

import org.jspecify.annotations.NullMarked;
