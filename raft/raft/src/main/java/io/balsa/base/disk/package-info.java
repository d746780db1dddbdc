/// The real disk and one in memory, and helpers for any [io.balsa.base.Disk].
///
/// Start with [FileDisk].
@NullMarked
package io.balsa.base.disk;

import org.jspecify.annotations.NullMarked;
