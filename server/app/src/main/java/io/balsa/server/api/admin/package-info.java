/// The gRPC services of `balsa.v1`, whose contract is in `server/api`.
///
/// Start with [KvService], [LeaseService] and [AdminService]. [V1Errors] defines the errors.
@NullMarked
package io.balsa.server.api.admin;

import org.jspecify.annotations.NullMarked;
