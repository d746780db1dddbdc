/// Backups.
///
/// Start with [SnapshotCommand].
@NullMarked
package io.balsa.cli.snapshot;

import org.jspecify.annotations.NullMarked;
