/// Watches of keys, for all APIs.
///
/// Start at [WatchHub]. Its thread reads the changes from the store's `ChangeLog`, finds the
/// watches of the changed keys, and sends them the events. An API opens a [WatchStream] for each
/// stream of a client, and implements [WatchClient] to receive the events.
@NullMarked
package io.balsa.server.service.watch;

import org.jspecify.annotations.NullMarked;
