/// Watches, for all APIs.
///
/// Start with [WatchHub]. Its thread reads changes from the store's `KeyChangeLog`, finds the
/// watches of the changed keys, and sends them the events. An API opens a [WatchStream] for each
/// client stream, and implements [WatchStream.WatchClient] to receive the events.
@NullMarked
package io.balsa.server.kernel.watch;

import org.jspecify.annotations.NullMarked;
