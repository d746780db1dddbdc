/// Application code that throws, blocks, interrupts and calls back in.
@NullMarked
package io.balsa.raft.callbacks;

import org.jspecify.annotations.NullMarked;
