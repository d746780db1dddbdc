/// Live migration from etcd.
///
/// Start with [MigrateCommand].
@NullMarked
package io.balsa.cli.migrate;

import org.jspecify.annotations.NullMarked;
