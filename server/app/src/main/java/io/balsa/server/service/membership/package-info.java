/// Cluster administration: bootstrapping, membership changes and leadership transfer.
///
/// Start with [GroupAdministration], which executes a [GroupRequest].
@NullMarked
package io.balsa.server.service.membership;

import org.jspecify.annotations.NullMarked;
