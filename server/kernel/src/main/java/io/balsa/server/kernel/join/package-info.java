/// How a cluster admits new members: see [JoinRequests].
@NullMarked
package io.balsa.server.kernel.join;

import org.jspecify.annotations.NullMarked;
