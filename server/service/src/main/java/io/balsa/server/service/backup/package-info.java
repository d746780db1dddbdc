/// Scheduled backups to a directory. Start with [ScheduledBackups].
@NullMarked
package io.balsa.server.service.backup;

import org.jspecify.annotations.NullMarked;
