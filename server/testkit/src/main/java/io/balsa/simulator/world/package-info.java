/// Virtual time, and the simulated processes that members and clients run in.
@NullMarked
package io.balsa.simulator.world;

import org.jspecify.annotations.NullMarked;
