/// Runs the whole server, and real clients, in virtual time from a seed.
@NullMarked
package io.balsa.simulator;

import org.jspecify.annotations.NullMarked;
