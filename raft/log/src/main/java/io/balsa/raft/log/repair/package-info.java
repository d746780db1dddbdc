/// Replaces damaged files of a member, so that other members send their content again. Start with
/// [io.balsa.raft.log.repair.MemberStores].
@NullMarked
package io.balsa.raft.log.repair;

import org.jspecify.annotations.NullMarked;
