/// Users, their roles, and what these permit: etcd's model. Everything here is immutable, so any
/// thread can use it.
@NullMarked
package io.balsa.kv.store.auth;

import org.jspecify.annotations.NullMarked;
