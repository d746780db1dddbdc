/// The only path from an API into the member: authenticate, validate, authorize, admit, execute,
/// audit.
///
/// Start with [Pipeline]. [Endpoints] lists the requirements of every RPC and route. An API
/// translates a message into a [Request], and has no other way to cause an effect.
@NullMarked
package io.balsa.server.kernel.pipeline;

import org.jspecify.annotations.NullMarked;
