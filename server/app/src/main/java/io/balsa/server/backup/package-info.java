/// Regular backups into a folder. Start with [io.balsa.server.backup.ScheduledBackups].
@NullMarked
package io.balsa.server.backup;

import org.jspecify.annotations.NullMarked;
