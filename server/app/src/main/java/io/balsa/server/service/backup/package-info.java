/// Regular backups into a folder. Start with [io.balsa.server.service.backup.ScheduledBackups].
@NullMarked
package io.balsa.server.service.backup;

import org.jspecify.annotations.NullMarked;
