/// The metrics that etcd exports, with its names, types, labels and buckets.
///
/// Start with [EtcdMetrics]. docs/operate/metrics.md lists those that are not exported.
@NullMarked
package io.balsa.server.telemetry.metrics.etcd;

import org.jspecify.annotations.NullMarked;
