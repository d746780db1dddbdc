/// Lets the JIT compile the path of requests before a restarted member accepts clients. The
/// launcher turns it on, with `BALSA_INTERNAL_WARM_UP`. Start with [WarmUpFeature].
@NullMarked
package io.balsa.server.features.warmup;

import org.jspecify.annotations.NullMarked;
