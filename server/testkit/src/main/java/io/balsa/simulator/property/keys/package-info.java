/// The guarantees of the KV API.
@NullMarked
package io.balsa.simulator.property.keys;

import org.jspecify.annotations.NullMarked;
