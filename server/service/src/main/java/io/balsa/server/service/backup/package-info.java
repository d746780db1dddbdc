/// The continuous backup, and snapshots for clients. Start with [ContinuousBackup].
@NullMarked
package io.balsa.server.service.backup;

import org.jspecify.annotations.NullMarked;
