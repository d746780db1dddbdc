/// The real clocks, threads, randomness and files that a member's services run on.
@NullMarked
package io.balsa.server.main.process;

import org.jspecify.annotations.NullMarked;
