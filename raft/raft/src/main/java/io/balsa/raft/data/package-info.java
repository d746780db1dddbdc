/// What a member stores, and what is exchanged to repair it.
///
/// Start with [DataDirectory] and [OpenData]. `io.balsa.raft.managed.MemberData` works with these.
@NullMarked
package io.balsa.raft.data;

import org.jspecify.annotations.NullMarked;
