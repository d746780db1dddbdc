/// Encodes messages as frames, and decodes them.
///
/// Start with [MessageEncoder].
@NullMarked
package io.balsa.raft.net.message;

import org.jspecify.annotations.NullMarked;
