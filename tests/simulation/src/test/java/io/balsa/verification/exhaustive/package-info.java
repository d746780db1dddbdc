/// A bounded model check of the real core. It visits every state that a small group can reach,
/// whatever the network, the disks and the clocks do, and checks the rules in each.
///
/// Start with [Bounds], which defines the search space, and [Exploration], which searches it. These
/// decisions keep the search small:
///
/// - A member's step depends only on the member and the event. So the real core runs once for each
///   combination of [ExploredMemberState] and [Step], and the rest is a search in the graph of the
///   results.
/// - The network is the set of all messages ever sent, and each of them can arrive at any later
///   time. This covers loss, duplication, delay and reordering: a lost message is one that never
///   arrives.
/// - Facts about the past that the rules need ("led term 2", "committed 3/2") are in the same set.
///   So a state consists of three members and one set, and most rules name two facts that cannot
///   both be true ([SafetyRules]).
/// - States that differ only in the names of the members are one state ([CanonicalState]).
/// - The search controls time. Leader stickiness never applies, because it only forbids steps.
///   Timeouts expire, and a leader loses its quorum, whenever the search chooses. So the core's
///   clock is not part of a state, and a lost connection needs no step: it is an early timeout.
///   Only one property of stamps is modeled (see [MessageNormalizer]): whether the leader is
///   waiting for responses to them. With at most one read, this determines whether a quorum has
///   confirmed it.
/// - A member that loses its disk restarts with an empty one. Votes that it grants while it is
///   unproven count towards no majority, so the rules ignore them.
///
/// Other tests cover leases, isolation and snapshots.
@NullMarked
package io.balsa.verification.exhaustive;

import org.jspecify.annotations.NullMarked;
