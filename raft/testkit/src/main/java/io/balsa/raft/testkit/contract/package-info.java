/// Tests for your own store, state machine or transport. Extend the class for its kind and
/// implement how to open yours: [LogStoreContract] and [LogStoreCrashContract] (or
/// [LogDirectoryCrashContract]) for a [io.balsa.raft.spi.LogStore], [SnapshotStoreContract] and
/// [SnapshotStoreCrashContract] for a [io.balsa.raft.log.snapshot.SnapshotStore],
/// [StateMachineContract] for a [io.balsa.raft.StateMachine], [DurableStateMachineContract] for one
/// that persists its state, [StateFilesContract] for one whose snapshots refer to files,
/// [TransportContract] for a [io.balsa.raft.net.PeerTransport], and [NetworkFaultsContract] for one
/// over sockets.
///
/// The tests of OpenRaft's storage suite, and their counterparts here:
///
/// - `last_membership_in_log_initial`, `get_membership_initial`, `get_initial_state_without_init`,
///   `initial_logs`: `startsEmpty`, `startsWithoutASnapshot`
/// - `last_membership_in_log`, `get_membership_from_log_and_empty_sm`:
///   `remembersTheMembershipsThatWereNotDropped`
/// - `last_membership_in_log_multi_step`: `findsTheMembershipsAmongManyEntries`
/// - `get_membership_from_empty_log_and_sm`, `get_initial_state_membership_from_empty_log_and_sm`:
///   `isEmptyAfterItsBaseAfterAReset`; the membership is the snapshot's:
///   `readsBackWhatWasWrittenOfAnySize`
/// - `get_membership_from_log_le_sm_last_applied`: `reportsTheMembershipsAfterItsBase`, and in
///   raft-node `RestoredStateTest#findsOneMembershipWhereSnapshotAndLogHoldTheSame`
/// - `get_membership_from_log_gt_sm_last_applied_1`, `_2`,
///   `get_initial_state_membership_from_log_insm_is_smaller`:
///   `RestoredStateTest#takesTheMembershipOfTheLogThatIsNewerThanThatOfTheSnapshot`
/// - `get_initial_state_membership_from_sm_inlog_is_smaller`:
///   `RestoredStateTest#takesTheMembershipOfTheSnapshotThatIsNewerThanThatOfTheLog`,
///   `#takesTheMembershipOfTheSnapshotWhenTheLogHasNoneAfterIt`
/// - `get_initial_state_with_state`: `remembersBallotAndLogTogether`
/// - `get_initial_state_last_log_gt_sm`: `purgesAPrefix`
/// - `get_initial_state_last_log_lt_sm`: `continuesAfterAnEntryItNeverHad`
/// - `get_initial_state_inverted_log_order`:
///   `RestoredStateTest#rejectsASnapshotOfAnEarlierTermThanTheLogBeginsWith`; what was not
///   committed may be of a later term:
///   `#dropsWhatALaterLeaderHadWrittenHereAloneBeforeTheSnapshotEnds`
/// - `get_initial_state_conflict_at_same_index`:
///   `RestoredStateTest#rejectsASnapshotThatConflictsWithTheBaseOfTheLog`; what was not committed
///   may differ: `#resetsALogThatConflictsWithTheSnapshot`
/// - `get_initial_state_log_ids`, `get_log_id`: `remembersTermsAndSizes`,
///   `remembersTermsAndSizesAfterItsBase`
/// - `get_initial_state_re_apply_committed`: no store keeps the commit index, because the group
///   tells it again: `RestoredStateTest#appliesWhatWasCommittedAfterTheSnapshotOnceMore`
/// - `save_vote`: `remembersTheLastBallot`, `changesTheBallotAloneWithoutTouchingTheLog`
/// - `get_log_entries`, `entries_stream`: `readsBackWhatWasAppended`
/// - `limited_get_log_entries`: `readsNoMoreThanFitsButAtLeastOne`
/// - `leader_bounded_stream`: `leavesOutWhatWasDroppedMeanwhile`: entries carry their terms, and
///   the reader compares
/// - `try_get_log_entry`: `readsEachEntryIndividually`
/// - `log_reader_reads_new_entries`: `showsAWriteToOtherThreadsOnceItReturned`
/// - `get_log_state`, `last_id_in_log`: `knowsItsEndWhenAllIsPurged`
/// - `purge_logs_upto_0`: `purgesNothingThroughTheBeginning`
/// - `purge_logs_upto_5`: `purgesAPrefix`, `purgesRepeatedlyAndNeverRegresses`
/// - `purge_logs_upto_20` (beyond the end): a reset: `continuesAfterAnEntryItNeverHad`
/// - `delete_logs_after_11`: `keepsEverythingUpToItsEnd`
/// - `delete_logs_after_5`: `dropsWhatFollowsTheEntriesToKeep`
/// - `delete_logs_after_0`, `_none`: `dropsEverything`
/// - `append_to_log`: `resumesAppendingAfterEachReopen`
/// - `snapshot_meta`, `snapshot_meta_optional`: `startsWithoutASnapshot`,
///   `movesToLaterEntriesAndNeverBack`
/// - `transfer_snapshot`: `receivesWhatAnotherMemberWrote`,
///   `restoresASnapshotAndContinuesIdentically`
/// - `apply_single`, `apply_multiple`: `goesThroughTheSameStatesWithTheSameCommands`
/// - `last_applied_state`: `hasTheEffectOfACommandWithItsIdWhereverThePowerFails`, and in raft-node
///   `DurableStateMachineTest#resumesAtItsPositionInTheLog`, checked by
///   [io.balsa.raft.node.machine.CheckedStateMachine]; the membership with it:
///   `DurableStateMachineTest#knowsTheMembershipThatItHasPassedInTheLog`,
///   `#keepsTheMembershipOfTheSnapshotThatItHasPassed`
@NullMarked
package io.balsa.raft.testkit.contract;

import org.jspecify.annotations.NullMarked;
