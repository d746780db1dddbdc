package io.balsa.server.kernel.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.raft.model.EntryId;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.runtime.Scheduler;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinResponse;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Which of two clusters prevails, and when two histories may conflict.
class SurveyTest {
    /// Runs what is due on another thread, at once. Its time stands still.
    private record PromptScheduler(Executor thread) implements Scheduler {
        /// Waits for each task.
        PromptScheduler() {
            this(task -> CompletableFuture.runAsync(task, Thread::startVirtualThread).join());
        }

        @Override
        public long nanoTime() {
            return 0;
        }

        @Override
        public Timer schedule(Runnable task, long delayNanos) {
            if (delayNanos == 0) {
                thread.execute(task);
            }
            return () -> {};
        }
    }

    /// A member's first steps run on the thread that starts it, and must end before the next one.
    @Test
    void isNeverHandledWithinTheStepThatTakesIt() {
        var handler = new CompletableFuture<Thread>();
        var ask = new Decision.Ask(List.of(), JoinRequest.getDefaultInstance());

        var _ =
                Survey.take(
                        (_, _) -> new CompletableFuture<>(),
                        ask,
                        new PromptScheduler(),
                        0,
                        _ -> false,
                        _ -> handler.complete(Thread.currentThread()));

        assertThat(handler.join()).isNotSameAs(Thread.currentThread());
    }

    @Test
    void hasTheResponseThatEndsItThoughTwoNamesLeadToThatAddress() {
        var names = List.of(Address.parse("all:1"), Address.parse("a:1"));
        var calls = names.stream().map(_ -> new CompletableFuture<JoinResponse>()).toList();
        var survey = new CompletableFuture<Survey>();
        var _ =
                Survey.take(
                        (name, _) ->
                                completedFuture(
                                        new TreeMap<>(
                                                Map.of("a:1", calls.get(names.indexOf(name))))),
                        new Decision.Ask(names, JoinRequest.getDefaultInstance()),
                        new PromptScheduler(),
                        1,
                        _ -> true,
                        survey::complete);

        calls.getFirst().complete(JoinResponse.getDefaultInstance());

        assertThat(survey.join().responses()).hasSize(1);
    }

    /// The responses arrive on the network's threads, also while the scheduler reads them.
    @Test
    void accountsForEachAddressThoughResponsesArriveAsItEnds() {
        var names = IntStream.range(1, 200).mapToObj(port -> new Address("a", port)).toList();
        var response = completedFuture(JoinResponse.getDefaultInstance());
        for (var round = 0; round < 200; round++) {
            var arrival = new CompletableFuture<Boolean>();
            var survey = new CompletableFuture<Survey>();
            try (var thread = Executors.newSingleThreadExecutor()) {
                var _ =
                        Survey.take(
                                (name, _) ->
                                        arrival.thenApply(_ ->
                                                new TreeMap<>(Map.of(name.toString(), response))),
                                new Decision.Ask(names, JoinRequest.getDefaultInstance()),
                                new PromptScheduler(thread),
                                1,
                                _ -> true,
                                survey::complete);

                arrival.complete(true);

                var taken = survey.join();
                assertThat(taken.responses().size() + taken.problems().size())
                        .isEqualTo(names.size());
            }
        }
    }

    @Test
    void aMemberPrefersItsFormerClusterEvenWithoutALeader() {
        assertPrevails("b", cluster(2, "b"), cluster(1, "a").setLeaderId(1));
    }

    @Test
    void otherwiseItPrefersTheClusterWithALeader() {
        assertPrevails("b", cluster(2, "a").setLeaderId(1), cluster(1, "a"));
        assertPrevails("a", cluster(2, "a").setLeaderId(1), cluster(1, "a"));
    }

    @Test
    void aMemberWithoutANameHasNoFormerCluster() {
        assertPrevails("", cluster(1, "a"), cluster(2, ""));
    }

    @Test
    void aFormingClusterPrevailsOnlyByItsIdAndOverAnotherFormingOne() {
        var forming = cluster(2, "b").setLeaderId(1).setIsForming(true);

        assertPrevails("b", cluster(1, "a").setIsForming(true), forming);
        assertPrevails("b", cluster(3, "a"), forming);
    }

    @Test
    void aTermThatBeginsBeforeACommittedEntryMayConflictThoughItsLogIsLonger() {
        var own = cluster(1, "a").setMemberId(1).setCommitted(entry(2, 100)).build();
        var leader = cluster(1, "a").setMemberId(2).setLast(entry(3, 120));

        assertThat(surveyOf(leader.clone().addTermStarts(entry(3, 100))).mayConflict(own, 2))
                .isTrue();
        assertThat(surveyOf(leader.clone().addTermStarts(entry(3, 101))).mayConflict(own, 2))
                .isFalse();
    }

    @Test
    void aFollowerThatLagsDoesNotSpeakForItsLeader() {
        var own = cluster(1, "a").setMemberId(1).setCommitted(entry(2, 100));
        own.addMembersBuilder().setId(2);
        var follower = cluster(1, "a").setMemberId(2).setLast(entry(2, 50)).setLeaderId(3);
        var leader = follower.clone().setMemberId(3).setLast(entry(3, 101));

        assertThat(surveyOf(follower).mayConflict(own.build(), 2)).isTrue();
        assertThat(surveyOf(follower, leader).mayConflict(own.build(), 2)).isFalse();
        assertThat(surveyOf(follower.setLeaderId(1)).mayConflict(own.build(), 2)).isFalse();
    }

    /// Figure 8 of the Raft paper: term 4 has committed an entry of term 2.
    @Test
    void anEntryOfAFormerLeaderDoesNotConflict() {
        var own = cluster(1, "a").setMemberId(1).setCommitted(entry(2, 100)).build();
        var former = cluster(1, "a").setMemberId(2).addTermStarts(entry(3, 100));

        assertThat(surveyOf(former).mayConflict(own, 4)).isFalse();
    }

    /// Neither may be elected without the other, so they would wait for each other forever.
    @Test
    void twoLeadersOfOneTermConflictBeforeTheirEntriesAreCommitted() {
        var start = entry(3, 35).toBuilder();
        var own = JoinResponse.newBuilder().addMilestones(start.setLeadership(7)).build();
        var same = JoinResponse.newBuilder().addTermStarts(start.setLeadership(7)).build();
        var other = JoinResponse.newBuilder().addTermStarts(start.setLeadership(8)).build();

        assertThat(Survey.conflict(own, same)).isFalse();
        assertThat(Survey.conflict(own, other)).isTrue();
        assertThat(Survey.conflict(other, own)).isTrue();
    }

    private static JoinResponse.Entry entry(long term, long index) {
        return Survey.entry(new EntryId(term, index));
    }

    private static Survey surveyOf(JoinResponse.Builder... others) {
        var responses = Stream.of(others).map(JoinResponse.Builder::build).toList();
        return new Survey(null, responses, true, List.of(), new TreeMap<>(), "", List.of(), 0);
    }

    private static JoinResponse.Builder cluster(long id, String member) {
        return JoinResponse.newBuilder()
                .setCluster(id)
                .addMembers(JoinResponse.Member.newBuilder().setId(1).setName(member));
    }

    private static void assertPrevails(
            String name, JoinResponse.Builder winner, JoinResponse.Builder loser) {
        var survey = Survey.NONE.with(List.of(loser.build(), winner.build()), List.of(), 0);
        assertThat(survey.prevailing(name)).isEqualTo(winner.build());
    }
}
