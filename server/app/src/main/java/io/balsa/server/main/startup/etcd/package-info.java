/// Lets a member live in a data directory of etcd, and imports what `etcdutl snapshot restore` has
/// put there.
///
/// Start with [EtcdDataDirectory].
@NullMarked
package io.balsa.server.main.startup.etcd;

import org.jspecify.annotations.NullMarked;
