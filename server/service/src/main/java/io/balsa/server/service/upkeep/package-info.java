/// The background work on the store's revision files: fsyncs, cleaning, scrubbing and repairs.
///
/// The store provides the steps. [UpkeepTask] runs them on a thread of its own, at a pace that
/// clients do not notice.
@NullMarked
package io.balsa.server.service.upkeep;

import org.jspecify.annotations.NullMarked;
