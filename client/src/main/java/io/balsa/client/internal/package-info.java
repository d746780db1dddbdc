/// The seams through which the simulator and the embedded server run the client. They may change in
/// any release, and the module exports them only to those two.
///
/// A [ClientRuntime] replaces the client's clock and threads, and an
/// [ClientRuntime.InProcessTransport] its sockets.
@NullMarked
package io.balsa.client.internal;

import org.jspecify.annotations.NullMarked;
