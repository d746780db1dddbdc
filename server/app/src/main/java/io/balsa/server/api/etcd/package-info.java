/// The supported part of the etcd v3 API.
///
/// Start with [EtcdKv]. Clients distinguish errors by status code and message, so these are etcd's
/// own ([EtcdErrors]). Unsupported features are rejected, never ignored.
@NullMarked
package io.balsa.server.api.etcd;

import org.jspecify.annotations.NullMarked;
