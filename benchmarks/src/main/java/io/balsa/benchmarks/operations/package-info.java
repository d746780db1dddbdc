/// Compares Balsa and etcd on the operations other than puts, gets and lists, through every
/// interface. Start with [OperationComparison].
@NullMarked
package io.balsa.benchmarks.operations;

import org.jspecify.annotations.NullMarked;
