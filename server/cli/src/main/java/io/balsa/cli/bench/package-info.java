/// `balsa bench`: a load generator for any server with etcd's v3 KV service.
///
/// Start with [BenchCommand]. A [BenchRun] executes one [BenchPlan] against one [BenchPlan.Target]:
/// it opens [Connections], runs one [Workload] in a [BenchRun.ClosedLoop], and collects the results
/// in [RequestStatistics]. [BenchResult.Comparison] summarizes alternating runs against several
/// targets.
@NullMarked
package io.balsa.cli.bench;

import org.jspecify.annotations.NullMarked;
