/// Who a client is: passwords, tokens, certificates and the admin token.
///
/// Start with [Authenticator]. What a client may do is decided in
/// `io.balsa.server.service.pipeline`.
@NullMarked
package io.balsa.server.service.auth;

import org.jspecify.annotations.NullMarked;
