/// The Balsa server: one cluster member with its client APIs. Start with [Server].
///
/// Each part imports only those before it:
///
/// 1. `kernel` makes every decision about a request, whichever API it arrived through.
/// 2. `port` is the client port: connections, TLS, HTTP/1.1, HTTP/2 and gRPC.
/// 3. `api` translates between the two, and exports the metrics.
/// 4. `setting` says what a setting is.
/// 5. `features` has one directory for each thing that a member can do without.
/// 6. `main` reads the configuration, and wires the parts together.
@NullMarked
package io.balsa.server;

import org.jspecify.annotations.NullMarked;
