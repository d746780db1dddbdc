/// The HTTP port of the example: JSON over the JDK's own server.
///
/// [Api] has the routes, and [HttpPort] the sockets. `JsonRequests` and `JsonResponses` know the
/// JSON format, which comes from an older system. Prices and volumes are decimals, and the number
/// of an order is called `sequance` as well as `sequence`.
@NullMarked
package io.balsa.examples.matching.http;

import org.jspecify.annotations.NullMarked;
