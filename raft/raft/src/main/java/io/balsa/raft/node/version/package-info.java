/// A group's identity, and the versions that its members support.
///
/// Start with [VersionGate].
@NullMarked
package io.balsa.raft.node.version;

import org.jspecify.annotations.NullMarked;
