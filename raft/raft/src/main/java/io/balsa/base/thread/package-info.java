/// Real threads, and the boundary around application code.
///
/// Start with [ThreadRuntime] and [Callbacks].
@NullMarked
package io.balsa.base.thread;

import org.jspecify.annotations.NullMarked;
