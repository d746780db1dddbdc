/// Scenarios on clusters of real processes: members are killed, paused and restarted, and no
/// acknowledged write may be lost.
///
/// Start with [FailoverIT]. Every scenario uses [Cluster], which runs `balsa serve` in a
/// [MemberProcess] per member and talks to it over HTTP and gRPC like any client. Long scenarios
/// are tagged `nightly`, and take their parameters from system properties. [ScriptsIT] runs the
/// scripts in `scripts`.
@NullMarked
package io.balsa.scenarios;

import org.jspecify.annotations.NullMarked;
