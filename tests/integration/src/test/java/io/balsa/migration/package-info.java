/// Migrations from a real etcd.
@NullMarked
package io.balsa.migration;

import org.jspecify.annotations.NullMarked;
