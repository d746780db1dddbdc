/// The commands for leases, with the words of `etcdctl`.
@NullMarked
package io.balsa.cli.lease;

import org.jspecify.annotations.NullMarked;
