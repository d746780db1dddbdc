/// A running member, [Node]: the library's API on the lanes of [io.balsa.raft.node].
@NullMarked
package io.balsa.raft.node.member;

import org.jspecify.annotations.NullMarked;
