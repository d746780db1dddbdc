/// etcd's JSON gateway: its gRPC services over HTTP.
///
/// Start with [Gateway]. The gateway calls the same services as gRPC, so the two cannot differ in
/// behavior.
@NullMarked
package io.balsa.server.api.gateway;

import org.jspecify.annotations.NullMarked;
