/// Decides who gets diagnostics, and bounds their cost. Start with [DebugRequests].
@NullMarked
package io.balsa.server.service.debug;

import org.jspecify.annotations.NullMarked;
