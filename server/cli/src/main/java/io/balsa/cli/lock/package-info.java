/// `balsa lock` and `balsa elect`. Start at [CommandUnderLock].
@NullMarked
package io.balsa.cli.lock;

import org.jspecify.annotations.NullMarked;
