/// A Vert.x cluster manager for Balsa or etcd: start with [io.balsa.vertx.VertxCluster].
@NullMarked
package io.balsa.vertx;

import org.jspecify.annotations.NullMarked;
