/// Replaces a member's corrupt files, so that other members resend their content. Start with
/// [io.balsa.raft.log.repair.MemberStores].
@NullMarked
package io.balsa.raft.log.repair;

import org.jspecify.annotations.NullMarked;
