/// The one way from any API to the member: authenticate, validate, authorize, admit, execute,
/// audit.
///
/// Start with [Pipeline]. [Endpoints] is the table of what each RPC and route needs. An API
/// translates a message into a [Request], and has no other way to get something done.
@NullMarked
package io.balsa.server.service.pipeline;

import org.jspecify.annotations.NullMarked;
