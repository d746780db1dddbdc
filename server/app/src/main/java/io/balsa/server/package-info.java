/// A member with its client APIs.
///
/// Start with [Server]. `startup` opens all parts in order. Requests of clients arrive at `port`,
/// are decoded by `etcd`, `v1` or `http`, and are carried out by `group`.
@NullMarked
package io.balsa.server;

import org.jspecify.annotations.NullMarked;
