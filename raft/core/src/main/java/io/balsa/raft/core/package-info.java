/// The Raft protocol as a pure function of events: no clock, no thread, no disk, no network.
///
/// Start with these types: [Message] (the messages between members), [Event] (everything that can
/// happen to a member), and [Effect] (what the member wants done). [Raft] is the entry: call `step`
/// for each event, then `effects` once for the whole batch.
///
/// Inside, each part has its own state:
///
/// - `CoreState`: the state that a member has in every role (ballot, log, commit index, time)
/// - `RoleState`: its role, with the state that only this role needs: `FollowerState`,
///   `CandidateState` or `LeaderState`
/// - `Election`: who leads (§5.2, §5.4.1, pre-vote, loyalty to a live leader)
/// - `FollowerReplication`: accepting the leader's log (§5.3)
/// - `LeaderState`: committing and contact with a quorum (§5.3, §5.4, check-quorum), with
///   `Followers`, `Progress` and `Replication`: which follower gets which entries
/// - `MembershipBuilder`, `Memberships` and `Reconfiguration`: the members and how they change
///   (§6); `CampaignPolicy`: whether and when this member campaigns
/// - `LeadershipTransfer`: handing leadership over (Raft thesis §3.10)
/// - `OwnLogTrust` and `FollowerLogTrust`: members that lost acknowledged entries, on the member
///   and on its leader
/// - `LeaderReads` and `FollowerReads`: linearizable reads (Raft thesis §6.4)
/// - `Durability` and `Outbox`: what is on disk, and what must wait until it is
///
/// The log is known by its ids alone (`RaftLog`): one entry id per change of term, so that a term
/// of a million entries costs a few words. Paragraph signs refer to the extended version of the
/// Raft paper (Ongaro, Ousterhout 2014), "thesis" to Ongaro's dissertation. What each part does is
/// told in the stories of `src/test/resources/traces`.
@NullMarked
package io.balsa.raft.core;

import org.jspecify.annotations.NullMarked;
