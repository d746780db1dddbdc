/// The objects of a continuous backup: their names and formats, and how a moment is read from them.
/// Start with [ObjectName], then [BackupReader].
@NullMarked
package io.balsa.server.features.backup.archive;

import org.jspecify.annotations.NullMarked;
