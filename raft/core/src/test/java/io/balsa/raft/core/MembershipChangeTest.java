package io.balsa.raft.core;

import static io.balsa.raft.core.ExampleGroups.FOUR;
import static io.balsa.raft.core.ExampleGroups.at;
import static io.balsa.raft.core.ExampleGroups.ids;
import static io.balsa.raft.core.ExampleGroups.leaderWith;
import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipChange;
import io.balsa.raft.model.MembershipChange.AddLearners;
import io.balsa.raft.model.MembershipChange.AddVoters;
import io.balsa.raft.model.MembershipChange.Batch;
import io.balsa.raft.model.MembershipChange.Promote;
import io.balsa.raft.model.MembershipChange.RemoveLearners;
import io.balsa.raft.model.MembershipChange.RemoveVoters;
import io.balsa.raft.model.MembershipChange.ReplaceVoters;
import io.balsa.raft.model.MembershipChange.SetAddress;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// Checks the result of each change of a membership, and which changes are invalid.
class MembershipChangeTest {
    private static final SortedSet<MemberId> NO_MEMBERS = new TreeSet<>();

    /// Voters 1 to 3, learners 4 and 5. 5 is to become a voter, and 9 was removed.
    static final Membership CURRENT =
            new Membership(List.of(ids(1, 2, 3)), ids(4, 5), at(1, 2, 3, 4, 5), ids(5), ids(9));

    private static SortedMap<MemberId, String> elsewhere(long value) {
        return new TreeMap<>(Map.of(MemberId.of(value), "elsewhere"));
    }

    private static Membership reached(MembershipChange change) {
        var outcome = change.appliedTo(CURRENT);
        assertThat(outcome).isInstanceOf(MembershipChange.Target.class);
        return ((MembershipChange.Target) outcome).membership();
    }

    private static ChangeRejection rejected(MembershipChange change) {
        var outcome = change.appliedTo(CURRENT);
        assertThat(outcome).isInstanceOf(MembershipChange.Impossible.class);
        return ((MembershipChange.Impossible) outcome).reason();
    }

    private static ChangeRejection unknown(long member) {
        return new ChangeRejection.UnknownMember(MemberId.of(member));
    }

    @Nested
    class Learners {
        @Test
        void areAddedWithTheirAddresses() {
            assertThat(reached(new AddLearners(at(6), false)))
                    .isEqualTo(
                            new Membership(
                                    CURRENT.voterSets(),
                                    ids(4, 5, 6),
                                    at(1, 2, 3, 4, 5, 6),
                                    ids(5),
                                    ids(9)));
        }

        @Test
        void areMarkedWhenTheyAreToBecomeVoters() {
            assertThat(reached(new AddLearners(at(4, 6), true)).promotable())
                    .isEqualTo(ids(4, 5, 6));
        }

        @Test
        void stayLearnersWhenAutoPromotionIsRevoked() {
            assertThat(reached(new AddLearners(at(5), false)).promotable()).isEmpty();
        }

        @Test
        void areNoVotersYet() {
            assertThat(rejected(new AddLearners(at(2), false)))
                    .isEqualTo(new ChangeRejection.MemberExists(MemberId.of(2)));
        }

        @Test
        void areKnownAtOneAddressOnly() {
            assertThat(rejected(new AddLearners(elsewhere(4), false)))
                    .isEqualTo(new ChangeRejection.MemberExists(MemberId.of(4)));
        }

        @Test
        void neverHaveAnIdThatWasUsedBefore() {
            assertThat(rejected(new AddLearners(at(9), false)))
                    .isEqualTo(new ChangeRejection.ReusedId(MemberId.of(9)));
        }

        @Test
        void areRemovedPermanently() {
            assertThat(reached(new RemoveLearners(ids(5))))
                    .isEqualTo(
                            new Membership(
                                    CURRENT.voterSets(),
                                    ids(4),
                                    at(1, 2, 3, 4),
                                    NO_MEMBERS,
                                    ids(5, 9)));
        }

        @Test
        void areNotRemovedWhenTheyAreVotersOrUnknown() {
            assertThat(rejected(new RemoveLearners(ids(4, 2)))).isEqualTo(unknown(2));
            assertThat(rejected(new RemoveLearners(ids(7)))).isEqualTo(unknown(7));
        }
    }

    @Nested
    class Voters {
        @Test
        void areAddedAtOnceOrFromAmongTheLearners() {
            assertThat(reached(new AddVoters(at(5, 6))))
                    .isEqualTo(
                            new Membership(
                                    List.of(ids(1, 2, 3, 5, 6)),
                                    ids(4),
                                    at(1, 2, 3, 4, 5, 6),
                                    NO_MEMBERS,
                                    ids(9)));
        }

        @Test
        void areKnownAtOneAddressOnly() {
            assertThat(rejected(new AddVoters(elsewhere(3))))
                    .isEqualTo(new ChangeRejection.MemberExists(MemberId.of(3)));
        }

        @Test
        void neverHaveAnIdThatWasUsedBefore() {
            assertThat(rejected(new AddVoters(at(6, 9))))
                    .isEqualTo(new ChangeRejection.ReusedId(MemberId.of(9)));
        }

        @Test
        void arePromotedFromLearners() {
            assertThat(reached(new Promote(ids(4, 5))))
                    .isEqualTo(
                            new Membership(
                                    List.of(ids(1, 2, 3, 4, 5)),
                                    NO_MEMBERS,
                                    at(1, 2, 3, 4, 5),
                                    NO_MEMBERS,
                                    ids(9)));
        }

        @Test
        void areNotPromotedFromNonMembers() {
            assertThat(rejected(new Promote(ids(4, 6)))).isEqualTo(unknown(6));
        }

        @Test
        void areRemovedPermanently() {
            assertThat(reached(new RemoveVoters(ids(1, 2), false)))
                    .isEqualTo(
                            new Membership(
                                    List.of(ids(3)), ids(4, 5), at(3, 4, 5), ids(5), ids(1, 2, 9)));
        }

        @Test
        void mayStayAsLearners() {
            assertThat(reached(new RemoveVoters(ids(1), true)))
                    .isEqualTo(
                            new Membership(
                                    List.of(ids(2, 3)),
                                    ids(1, 4, 5),
                                    at(1, 2, 3, 4, 5),
                                    ids(5),
                                    ids(9)));
        }

        @Test
        void areNotRemovedWhenTheyAreLearnersOrUnknown() {
            assertThat(rejected(new RemoveVoters(ids(4), false))).isEqualTo(unknown(4));
            assertThat(rejected(new RemoveVoters(ids(7), true))).isEqualTo(unknown(7));
            assertThat(rejected(new RemoveVoters(ids(9), true))).isEqualTo(unknown(9));
        }

        @Test
        void areNeverRemovedAll() {
            assertThat(rejected(new RemoveVoters(ids(1, 2, 3), true)))
                    .isEqualTo(new ChangeRejection.EmptyMembership());
            assertThat(rejected(new ReplaceVoters(new TreeMap<>(), false)))
                    .isEqualTo(new ChangeRejection.EmptyMembership());
        }

        @Test
        void areReplacedByAnyOthers() {
            assertThat(reached(new ReplaceVoters(at(3, 4, 6), false)))
                    .isEqualTo(
                            new Membership(
                                    List.of(ids(3, 4, 6)),
                                    ids(5),
                                    at(3, 4, 5, 6),
                                    ids(5),
                                    ids(1, 2, 9)));
        }

        @Test
        void mayStayAsLearnersWhenTheyAreReplaced() {
            var reached = reached(new ReplaceVoters(at(6), true));

            assertThat(reached.voterSets()).containsExactly(ids(6));
            assertThat(reached.learners()).isEqualTo(ids(1, 2, 3, 4, 5));
            assertThat(reached.retired()).isEqualTo(ids(9));
        }

        @Test
        void keepTheirAddressWhenOthersAreReplaced() {
            assertThat(reached(new ReplaceVoters(elsewhere(3), false)).addresses())
                    .isEqualTo(at(3, 4, 5));
        }

        @Test
        void areNotReplacedByFormerMembers() {
            assertThat(rejected(new ReplaceVoters(at(1, 9), false)))
                    .isEqualTo(new ChangeRejection.ReusedId(MemberId.of(9)));
        }
    }

    @Nested
    class AnyMember {
        @Test
        void mayMove() {
            var reached = reached(new SetAddress(MemberId.of(4), "elsewhere"));

            assertThat(reached.addresses()).containsEntry(MemberId.of(4), "elsewhere");
            assertThat(reached.voterSets()).isEqualTo(CURRENT.voterSets());
        }

        @Test
        void isKnownBeforeItMoves() {
            assertThat(rejected(new SetAddress(MemberId.of(9), "elsewhere"))).isEqualTo(unknown(9));
        }
    }

    @Nested
    class SeveralChanges {
        @Test
        void areOneInTheirOrder() {
            var replaced =
                    new Batch(
                            List.of(
                                    new RemoveVoters(ids(1, 2, 3), false),
                                    new RemoveLearners(ids(4)),
                                    new AddVoters(at(5, 6))));

            assertThat(reached(replaced))
                    .isEqualTo(
                            new Membership(
                                    List.of(ids(5, 6)),
                                    NO_MEMBERS,
                                    at(5, 6),
                                    NO_MEMBERS,
                                    ids(1, 2, 3, 4, 9)));
        }

        @Test
        void doNotReuseAnIdAmongThemEither() {
            var again =
                    new Batch(
                            List.of(new RemoveVoters(ids(1), false), new AddLearners(at(1), true)));

            assertThat(rejected(again)).isEqualTo(new ChangeRejection.ReusedId(MemberId.of(1)));
        }

        @Test
        void areRejectedTogetherForTheFirstThatIsWrong() {
            var none = new RemoveVoters(ids(1, 2, 3), false);
            assertThat(rejected(new Batch(List.of(none, new Promote(ids(8))))))
                    .isEqualTo(unknown(8));
        }
    }

    /// A caller that retries a change because the response was lost gets a success.
    @Test
    void changesAreIdempotent() {
        var wishes =
                List.of(
                        new AddLearners(at(5), true),
                        new AddVoters(at(1)),
                        new Promote(ids(2)),
                        new RemoveVoters(ids(9), false),
                        new RemoveVoters(ids(4), true),
                        new RemoveLearners(ids(9)),
                        new ReplaceVoters(at(1, 2, 3), false),
                        new SetAddress(MemberId.of(2), "m2"),
                        new Batch(List.of()));

        assertThat(wishes).allSatisfy(wish -> assertThat(reached(wish)).isSameAs(CURRENT));
    }

    @Test
    void aBatchNamesTheAddressesOfItsChanges() {
        var batch =
                new MembershipChange.Batch(
                        List.of(
                                new MembershipChange.SetAddress(TWO, "m2"),
                                new MembershipChange.AddLearners(at(FOUR), false)));

        assertThat(batch.addresses()).isEqualTo(at(TWO, FOUR));
    }

    @Test
    void aLearnerIsAMember() {
        assertThat(leaderWith(FOUR).raft().membership().isMember(FOUR)).isTrue();
    }
}
