/// The hand-overs between real threads, under a model checker. The simulations have one thread.
@NullMarked
package io.balsa.verification.race;

import org.jspecify.annotations.NullMarked;
