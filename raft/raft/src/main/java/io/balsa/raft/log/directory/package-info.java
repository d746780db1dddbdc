/// The corrupt files that a repair has set aside.
@NullMarked
package io.balsa.raft.log.directory;

import org.jspecify.annotations.NullMarked;
