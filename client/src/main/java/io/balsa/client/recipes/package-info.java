/// Locks, elections and other coordination primitives.
///
/// Start with [io.balsa.client.recipes.Recipes]. Acquiring one returns a [HeldLock], which warns
/// its holder before others may acquire it, and has a fencing token for the protected resource.
/// [Acquisition] implements the wait queues. Caches, settings and service lists are [LiveView]s,
/// built on [CachedPrefix].
@NullMarked
package io.balsa.client.recipes;

import org.jspecify.annotations.NullMarked;
