/// The client's internals: connections, endpoint selection, retries and sessions.
///
/// Start with [RetryingCall].
@NullMarked
package io.balsa.client.call;

import org.jspecify.annotations.NullMarked;
