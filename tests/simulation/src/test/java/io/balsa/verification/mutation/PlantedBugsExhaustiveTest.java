package io.balsa.verification.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.verification.exhaustive.BoundedChecks;
import io.balsa.verification.exhaustive.Bounds.Requests;
import io.balsa.verification.mutation.PlantedBug.Change;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.function.Function;
import java.util.stream.Stream;

/// Tests the exhaustive check: it must find each planted bug.
@Tag("nightly")
class PlantedBugsExhaustiveTest {
    /// A bug, the requests that reveal it, and the rule that it breaks first.
    record Case(PlantedBug bug, Requests requests, String rule) {}

    static Stream<Case> cases() {
        return Stream.of(inElections(), inCommits(), inReads(), inChanges()).flatMap(all -> all);
    }

    private static Stream<Case> inElections() {
        return Stream.of(
                new Case(
                        PlantedBug.inCore(
                                "a vote is sent before it is durable",
                                "Outbox",
                                new Change("if (!ballotIsDurable) {", "if (false) {")),
                        Requests.PROPOSALS_ONLY,
                        "PromisesAreDurable"),
                new Case(
                        PlantedBug.inCore(
                                "a member votes twice in a term",
                                "Election",
                                new Change("state.vote(state.term(), candidate);", "")),
                        Requests.PROPOSALS_ONLY,
                        "PromisesAreDurable"));
    }

    private static Stream<Case> inCommits() {
        return Stream.of(
                new Case(
                        PlantedBug.inCore(
                                "half of the votes are a majority",
                                "Membership",
                                new Change(
                                        "count <= voters.size() / 2", "count < voters.size() / 2")),
                        Requests.PROPOSALS_ONLY,
                        "LogMatching"),
                new Case(
                        PlantedBug.inCore(
                                "a candidate with an older log is elected",
                                "Election",
                                new Change(
                                        "return lastEntry.compareTo(state.log().lastEntry()) >= 0",
                                        "return true")),
                        Requests.PROPOSALS_ONLY,
                        "LeaderCompleteness"),
                new Case(
                        PlantedBug.inCore(
                                "an entry is committed one copy short of a majority",
                                "Membership",
                                new Change(
                                        "reached[(reached.length - 1) / 2]",
                                        "reached[(reached.length + 1) / 2]")),
                        Requests.PROPOSALS_ONLY,
                        "CommittedStays"),
                new Case(
                        PlantedBug.inCore(
                                "a receipt counts as an acknowledgement",
                                "LeaderState",
                                new Change(
                                        "follower.onBuffered(receipt.index(), state.now());",
                                        "follower.onMatched(receipt.index(), state.now());"
                                                + " advanceCommit();")),
                        Requests.PROPOSALS_ONLY,
                        "CommittedStays"));
    }

    private static Stream<Case> inReads() {
        return Stream.of(
                new Case(
                        PlantedBug.inCore(
                                "a read is served without a quorum",
                                "LeaderReads",
                                new Change(
                                        "!waiting.isEmpty() && waiting.getFirst().stamp() <="
                                                + " confirmedStamp",
                                        "!waiting.isEmpty()")),
                        Requests.READ_ON_LEADER,
                        "ReadsSeeWhatWasCommitted"),
                new Case(
                        PlantedBug.inCore(
                                "a new leader reads before it has committed",
                                "LeaderReads",
                                new Change("if (leaderState.hasCommittedInTerm()) {", "{")),
                        Requests.READ_ON_ANY_MEMBER,
                        "ReadsSeeWhatWasCommitted"));
    }

    private static Stream<Case> inChanges() {
        return Stream.of(
                new Case(
                        PlantedBug.inCore(
                                "voters change without a joint membership",
                                "Reconfiguration",
                                new Change(": current.jointWith(target)", ": target")),
                        Requests.REMOVE_VOTER,
                        "NothingMissed"));
    }

    @ParameterizedTest
    @SuppressWarnings("unchecked") // Loaded by another class loader.
    @MethodSource("cases")
    void findsTheBug(Case planted) throws Exception {
        var check =
                (Function<String, String>)
                        PatchedClassLoader.of(planted.bug)
                                .loadClass(BoundedChecks.class.getName())
                                .getDeclaredConstructor()
                                .newInstance();

        assertThat(check.apply(planted.requests.name())).startsWith(planted.rule);
    }
}
