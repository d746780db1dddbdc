/// The Raft protocol as a pure function of events: no clock, no thread, no disk, no network.
///
/// Start with [Message] (what members send each other), [Event] (the core's inputs) and [Effect]
/// (its outputs). [Raft] is the entry point: call `step` for each event, then `effects` once for
/// the whole batch.
///
/// Internally, each part owns its state:
///
/// - `CoreState`: the state common to all roles (ballot, log, commit index, time)
/// - `RoleState`: the current role and its state: `FollowerState`, `CandidateState` or
///   `LeaderState`
/// - `Election`: leader election (§5.2, §5.4.1, pre-vote, leader stickiness)
/// - `FollowerReplication`: accepting the leader's log (§5.3)
/// - `LeaderState`: commitment and check-quorum (§5.3, §5.4); with `Followers`, `Progress` and
///   `Replication`: which follower is sent which entries
/// - `MembershipBuilder`, `Memberships` and `Reconfiguration`: membership changes (§6);
///   `CampaignPolicy`: whether and when this member campaigns
/// - `LeadershipTransfer`: leadership transfer (Raft thesis §3.10)
/// - `OwnLogTrust` and `FollowerLogTrust`: members that lost acknowledged entries, on the member
///   and on its leader
/// - `LeaderReads` and `FollowerReads`: linearizable reads (Raft thesis §6.4)
/// - `Durability` and `Outbox`: what is durable, and what must wait until it is
///
/// The core tracks the log by ids alone (`RaftLog`): one entry id per term, so a term of a million
/// entries costs a few words. Section numbers refer to the extended version of the Raft paper
/// (Ongaro, Ousterhout 2014), "thesis" to Ongaro's dissertation. The golden traces in
/// `src/test/resources/traces` show each part at work.
@NullMarked
package io.balsa.raft.core;

import org.jspecify.annotations.NullMarked;
