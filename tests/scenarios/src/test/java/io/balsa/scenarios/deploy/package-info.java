/// Checks that the files in `deploy` match the members: every variable and option exists, and
/// ports, directories and probes are right.
///
/// Start with [KubernetesIT]. The scripts `scripts/compose_failover.sh` and
/// `scripts/k8s_failover.sh` run real containers.
@NullMarked
package io.balsa.scenarios.deploy;

import org.jspecify.annotations.NullMarked;
