/// Creates the first member of a new cluster from a continuous backup: [BackupRestore].
@NullMarked
package io.balsa.server.startup.restore;

import org.jspecify.annotations.NullMarked;
