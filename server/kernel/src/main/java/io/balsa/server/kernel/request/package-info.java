/// What all requests have in common: the caller, the deadline, retries and failures.
///
/// A client presents [CallerCredentials] and acts as a [CallerContext]. [RetryingRequest] retries a
/// request across leader changes until its deadline, and [RequestFailure] reports why it failed.
@NullMarked
package io.balsa.server.kernel.request;

import org.jspecify.annotations.NullMarked;
