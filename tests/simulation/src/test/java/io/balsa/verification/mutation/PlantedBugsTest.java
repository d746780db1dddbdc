package io.balsa.verification.mutation;

import io.balsa.verification.mutation.BugSearch.Simulator;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.stream.Stream;

/// Tests the simulator: it must find each planted bug. `-Dsim.bug=quorum` tries only the bugs with
/// that word in their name.
@Order(1) // The slowest class starts first.
@Tag("nightly")
class PlantedBugsTest {
    private static final BugSearch BUGS = BugSearch.in(Simulator.GROUP);

    private static final PlantedBug[] ALL = {
        PlantedBug.inCore(
                "a vote is sent before it is durable",
                "Outbox",
                new Change("if (!ballotIsDurable) {", "if (false) {")),
        PlantedBug.inCore(
                "a member votes twice in a term",
                "Ballot",
                new Change("votedFor == null || votedFor.equals(candidate)", "true")),
        PlantedBug.inCore(
                "a member does not record its vote",
                "Election",
                new Change("state.vote(state.term(), candidate);", "")),
        PlantedBug.inCore(
                "half of the votes are a majority",
                "Membership",
                new Change("count <= voters.size() / 2", "count < voters.size() / 2")),
        PlantedBug.inCore(
                "an entry is committed one copy short of a majority",
                "Membership",
                new Change(
                        "reached[(reached.length - 1) / 2]", "reached[(reached.length + 1) / 2]")),
        PlantedBug.inCore(
                "entries of earlier terms are committed by counting replicas",
                "LeaderState",
                new Change("reached >= firstIndexOfTerm", "reached > 0")),
        PlantedBug.inCore(
                "a candidate with an older log is elected",
                "Election",
                new Change(
                        "return lastEntry.compareTo(state.log().lastEntry()) >= 0", "return true")),
        PlantedBug.inCore(
                "entries are acknowledged before they are durable",
                "Outbox",
                new Change(
                        "canAcknowledge && message.matched() <= state.durability().index()",
                        "canAcknowledge")),
        PlantedBug.inCore(
                "a receipt counts as an acknowledgement",
                "LeaderState",
                new Change(
                        "follower.onBuffered(receipt.index(), state.now());",
                        "follower.onMatched(receipt.index(), state.now()); advanceCommit();")),
        PlantedBug.inCore(
                "a snapshot purges entries that are not written yet",
                "Snapshots",
                new Change("Math.min(purgeThrough, state.durability().index())", "purgeThrough")),
        PlantedBug.inNode(
                "entries leave the memory before they are written",
                "EntryCache",
                new Change("Math.min(neededAfter, durableIndex)", "neededAfter")),
        PlantedBug.inNode(
                "the disk lane reports before it writes",
                "DiskWriter",
                new Change("begun);\n                    complete(batch);", "begun);"),
                new Change("current = batch;", "current = batch; complete(batch);")),
        PlantedBug.inCore(
                "a read is served without a quorum",
                "LeaderReads",
                new Change(
                        "!waiting.isEmpty() && waiting.getFirst().stamp() <=" + " confirmedStamp",
                        "!waiting.isEmpty()")),
        PlantedBug.inCore(
                "a new leader reads before it has committed",
                "LeaderReads",
                new Change("if (leaderState.hasCommittedInTerm()) {", "{")),
        PlantedBug.inCore(
                "a follower keeps entries that conflict with its leader",
                "CoreState",
                new Change(
                        "            truncateAfter(difference - 1);\n", "            return;\n")),
        PlantedBug.inNode(
                "a duplicate of a forwarded proposal is appended again",
                "PendingProposals",
                new Change("!known.add(proposal)", "!known.add(proposal) && false")),
        PlantedBug.inCore(
                "commits are counted by the old membership until the new one is committed",
                "Followers",
                new Change(
                        "var membership = state.membership();",
                        "var membership = state.committedMembership().membership().isEmpty()"
                                + " ? state.membership()"
                                + " : state.committedMembership().membership();")),
        PlantedBug.inCore(
                "a joint membership is one large set of voters",
                "Membership",
                new Change(
                        "for (var set : voterSets) {\n            reached",
                        "for (var set : List.of(voters())) {\n            reached")),
        PlantedBug.inCore(
                "one set of a joint membership elects a leader",
                "Membership",
                new Change(
                        "for (var voters : voterSets) {",
                        "for (var voters : voterSets.stream().limit(1).toList()) {")),
        PlantedBug.inCore(
                "voters change without a joint membership",
                "Reconfiguration",
                new Change(": current.jointWith(target)", ": target")),
        PlantedBug.inCore(
                "a removed leader keeps leading",
                "Reconfiguration",
                new Change("leaderState.transfer().retire();", "")),
        PlantedBug.inCore(
                "a learner campaigns",
                "CampaignPolicy",
                new Change(
                        "membershipStatus() == MembershipStatus.VOTER",
                        "membershipStatus() != MembershipStatus.NOT_A_MEMBER")),
        PlantedBug.inCore(
                "the id of a removed member is used again",
                "MembershipBuilder",
                new Change(
                        "if (retired.contains(member)) {\n            return",
                        "if (false) {\n            return")),
        PlantedBug.inCore(
                "leadership is transferred to a member that lacks entries",
                "LeadershipTransfer",
                new Change("return matched(member) == state.log().lastIndex()", "return true")),
        PlantedBug.inCore(
                "a lease outlives a leadership transfer",
                "LeaderReads",
                new Change("&& !leaderState.mayHaveTransferred()", "")),
        PlantedBug.inCore(
                "a failover does not wait for the leader's lease",
                "Election",
                new Change("followerState.mayLeaderHoldLease()", "false")),
        PlantedBug.inCore(
                "a failover skips the pre-vote",
                "Election",
                new Change(
                        "&& !hasLiveLeader()) {\n            campaign(policy.isLastResort());",
                        "&& !hasLiveLeader()) {\n            startElection(false);")),
        PlantedBug.inFile(
                "a failover supersedes forwarded commands that are in the log",
                "raft/raft/src/main/java/io/balsa/raft/node/apply/CommandsInDoubt.java",
                new Change("absent.remove(entry.payload());", "")),
        PlantedBug.inCore(
                "an empty member is trusted immediately",
                "Ballot",
                new Change("new Ballot(0, null, true)", "new Ballot(0, null, false)")),
        PlantedBug.inCore(
                "a follower installs a snapshot older than its commit index",
                "Snapshots",
                new Change("if (last.index() <= state.commit()) {", "if (false) {"),
                new Change("} else if (state.log().contains(last)) {", "} else if (false) {"))
    };

    static Stream<PlantedBug> bugs() {
        var wanted = System.getProperty("sim.bug", "");
        return Stream.of(ALL).filter(bug -> bug.name().contains(wanted));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void findsTheBug(PlantedBug bug) throws Exception {
        BUGS.assertFound(bug);
    }

    @Test
    void findsNothingWhereNothingIsWrong() throws Exception {
        BUGS.assertFindsNothingWithoutABug();
    }
}
