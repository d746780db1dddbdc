/// The real clocks, threads and randomness that a member's services run on.
@NullMarked
package io.balsa.server.process;

import org.jspecify.annotations.NullMarked;
