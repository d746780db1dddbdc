/// Users, roles and permissions, following etcd's model. The state is immutable and thread-safe.
///
/// Start with [AuthState].
@NullMarked
package io.balsa.kv.store.auth;

import org.jspecify.annotations.NullMarked;
