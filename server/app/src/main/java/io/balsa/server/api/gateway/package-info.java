/// etcd's HTTP API: the calls of its gRPC services as JSON.
///
/// Start with [Gateway]. Both APIs use the same services, so they cannot differ in what a call
/// does.
@NullMarked
package io.balsa.server.api.gateway;

import org.jspecify.annotations.NullMarked;
