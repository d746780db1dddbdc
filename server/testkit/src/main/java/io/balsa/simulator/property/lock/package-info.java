/// The guarantees of the server's locks and elections. An election is a lock whose holder has a
/// value, so the properties of locks apply to both.
@NullMarked
package io.balsa.simulator.property.lock;

import org.jspecify.annotations.NullMarked;
