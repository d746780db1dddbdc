/// The clocks, threads and randomness that the services are given, so that a simulator can replace
/// them.
@NullMarked
package io.balsa.server.kernel.runtime;

import org.jspecify.annotations.NullMarked;
