/// Arithmetic for timeouts and retries. Nothing here reads a clock.
@NullMarked
package io.balsa.base.time;

import org.jspecify.annotations.NullMarked;
