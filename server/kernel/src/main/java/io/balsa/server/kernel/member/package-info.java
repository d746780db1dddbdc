/// The services of one running member, and how they stop. Start with [Kernel].
@NullMarked
package io.balsa.server.kernel.member;

import org.jspecify.annotations.NullMarked;
