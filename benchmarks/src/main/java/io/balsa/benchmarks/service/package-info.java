/// Compares Balsa and etcd on watches, leases and paginated lists, through etcd's API. Start with
/// [ServiceComparison].
@NullMarked
package io.balsa.benchmarks.service;

import org.jspecify.annotations.NullMarked;
