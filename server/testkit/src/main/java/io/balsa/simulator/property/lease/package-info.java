/// The guarantees of leases.
@NullMarked
package io.balsa.simulator.property.lease;

import org.jspecify.annotations.NullMarked;
