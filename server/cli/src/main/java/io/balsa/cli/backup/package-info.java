/// `balsa backup` and `balsa restore`, which read a continuous backup without a running cluster.
@NullMarked
package io.balsa.cli.backup;

import org.jspecify.annotations.NullMarked;
