/// Begins a new cluster with earlier data: [RestoredStore]. [Salvage] saves what is readable in the
/// data of stopped members.
@NullMarked
package io.balsa.server.kernel.restore;

import org.jspecify.annotations.NullMarked;
