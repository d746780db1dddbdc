/// The gRPC services of the package `balsa.v1`, whose contract is in the module `wire`.
///
/// Start with [KvService], [LeaseService] and [AdminService]. [V1Errors] defines the errors.
@NullMarked
package io.balsa.server.api.admin;

import org.jspecify.annotations.NullMarked;
