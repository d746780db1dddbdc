/// The basis of all HTTP routes: requests, responses, JSON, and routing by method and path.
///
/// Start with [HttpHandler] and [HttpRoutes]. Routes are added through
/// `io.balsa.server.api.binding.HttpApi`, which passes their requests to the pipeline.
@NullMarked
package io.balsa.server.port.http;

import org.jspecify.annotations.NullMarked;
