/// The Balsa server: one cluster member with its client APIs. Start with [Server].
///
/// The packages form layers, and each imports only from those below it:
///
/// 1. `startup` opens the parts of a member in order and wires them together.
/// 2. `config` reads and validates the configuration.
/// 3. `api` and `console` translate requests and responses; `telemetry` exports logs, metrics and
///    traces.
/// 4. `net` is the client port: connections, TLS, HTTP/1.1 and HTTP/2.
/// 5. `service` makes every decision about a request, whichever API it arrived through.
@NullMarked
package io.balsa.server;

import org.jspecify.annotations.NullMarked;
