/// The client APIs. Each decodes its messages into requests for `kernel.pipeline` and encodes the
/// results; none makes decisions of its own.
///
/// Start with `etcd`, the etcd v3 gRPC API. `gateway` serves it as JSON, `admin` is Balsa's own
/// API, `keys` has the HTTP routes for keys, and `binding` connects them all to the pipeline.
/// `metrics` exports what a member counts.
@NullMarked
package io.balsa.server.api;

import org.jspecify.annotations.NullMarked;
