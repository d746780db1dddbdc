/// The lease commands. Their names and output match `etcdctl`.
@NullMarked
package io.balsa.cli.lease;

import org.jspecify.annotations.NullMarked;
