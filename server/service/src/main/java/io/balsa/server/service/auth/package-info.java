/// Authentication: passwords, tokens, certificates and the admin token.
///
/// Start with [Authenticator]. Authorization is in `io.balsa.server.service.pipeline`.
@NullMarked
package io.balsa.server.service.auth;

import org.jspecify.annotations.NullMarked;
