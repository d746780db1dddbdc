/// The continuous backup, and snapshots for clients. Start with [ContinuousBackup].
@NullMarked
package io.balsa.server.kernel.backup;

import org.jspecify.annotations.NullMarked;
