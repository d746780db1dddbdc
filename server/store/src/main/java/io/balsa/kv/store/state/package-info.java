/// The format of a snapshot.
///
/// Start with [StateWriter].
@NullMarked
package io.balsa.kv.store.state;

import org.jspecify.annotations.NullMarked;
