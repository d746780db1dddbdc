/// Checks of invariants.
@NullMarked
package io.balsa.base.check;

import org.jspecify.annotations.NullMarked;
