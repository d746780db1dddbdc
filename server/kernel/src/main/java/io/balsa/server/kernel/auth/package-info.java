/// Authentication: passwords, tokens, certificates and the admin token.
///
/// Start with [Authenticator]. Authorization is in `io.balsa.server.kernel.pipeline`.
@NullMarked
package io.balsa.server.kernel.auth;

import org.jspecify.annotations.NullMarked;
