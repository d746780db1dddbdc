/// Real members and real clients on simulated machines.
@NullMarked
package io.balsa.simulator.cluster;

import org.jspecify.annotations.NullMarked;
