/// `balsa bench`: a load generator for any server with etcd's v3 KV service.
///
/// Start with [BenchCommand], which runs a [ClosedLoop] for each phase.
@NullMarked
package io.balsa.cli.bench;

import org.jspecify.annotations.NullMarked;
