/// Tests with clusters of real processes: members are killed, paused and stopped, and no
/// acknowledged write may be lost.
///
/// Start with [FailoverTest]. [ScriptsTest] runs the scripts in `scripts`. A [Cluster] starts one
/// [MemberProcess] for each member, with `balsa serve`, and uses HTTP and gRPC like any client.
@NullMarked
package io.balsa.scenarios;

import org.jspecify.annotations.NullMarked;
