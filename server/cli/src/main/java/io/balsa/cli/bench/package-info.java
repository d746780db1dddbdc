/// `balsa bench`: a load generator for every server with etcd's v3 KV service.
///
/// Start with [BenchCommand]. A [BenchRun] carries out one [BenchPlan] for one [Target]: it opens
/// [Connections], keeps a [ClosedLoop] of requests of one [Workload] running, and gets the result
/// from a [RequestStatistics]. [Comparison] measures several targets in turns.
@NullMarked
package io.balsa.cli.bench;

import org.jspecify.annotations.NullMarked;
