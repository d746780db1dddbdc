/// A member's life, from an empty directory to its removal. [Supervisor] runs it, and [Rules]
/// decides each step from an [Intent], the [Holdings] of the data directory, and a [Survey].
@NullMarked
package io.balsa.server.kernel.lifecycle;

import org.jspecify.annotations.NullMarked;
