/// The metrics of a member, in Prometheus' text format.
///
/// Start with [ServerMetrics]. [MemberMetrics] lists Balsa's names and [EtcdMetrics] those of etcd;
/// both write to one [Exposition].
@NullMarked
package io.balsa.server.api.metrics;

import org.jspecify.annotations.NullMarked;
