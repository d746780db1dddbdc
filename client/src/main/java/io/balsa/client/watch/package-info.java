/// The stream that all watches of a client share. Start with [WatchMultiplexer].
@NullMarked
package io.balsa.client.watch;

import org.jspecify.annotations.NullMarked;
