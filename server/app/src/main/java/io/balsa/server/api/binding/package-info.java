/// Binds gRPC methods and HTTP routes to the request pipeline.
///
/// [GrpcService] and [HttpApi] are the only ways in which an API is registered. Their handlers
/// return a request instead of executing it, so none can forget a check.
@NullMarked
package io.balsa.server.api.binding;

import org.jspecify.annotations.NullMarked;
