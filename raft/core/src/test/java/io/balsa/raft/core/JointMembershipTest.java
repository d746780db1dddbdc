package io.balsa.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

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

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/// Checks changes from one set of voters to another, for thousands of random changes.
class JointMembershipTest {
    private static final Membership CURRENT = MembershipChangeTest.CURRENT;

    /// Another leader may have to complete the change, and knows only the joint membership.
    @Test
    void aJointMembershipLeadsToTheTargetWhateverThatIs() {
        var random = new SplittableRandom(7);
        for (var round = 0; round < 10_000; round++) {
            var change = randomChange(random);
            if (change.appliedTo(CURRENT) instanceof MembershipChange.Target(var target)
                    && !target.voterSets().equals(CURRENT.voterSets())) {
                var joint = CURRENT.jointWith(target);

                assertThat(joint.voterSets())
                        .containsExactly(
                                CURRENT.voterSets().getFirst(), target.voterSets().getFirst());
                assertThat(joint.addresses().keySet()).isEqualTo(joint.members());
                assertThat(joint.settled()).as("%s", change).isEqualTo(target);
            }
        }
    }

    @Test
    void hasNoQuorumWithoutVoters() {
        assertThat(Membership.NONE.isQuorum(ExampleGroups.ids(1, 2, 3))).isFalse();
    }

    private static MembershipChange randomChange(SplittableRandom random) {
        return switch (random.nextInt(7)) {
            case 0 -> new AddLearners(randomAddresses(random), random.nextBoolean());
            case 1 -> new AddVoters(randomAddresses(random));
            case 2 -> new Promote(new TreeSet<>(randomAddresses(random).keySet()));
            case 3 ->
                    new RemoveVoters(
                            new TreeSet<>(randomAddresses(random).keySet()), random.nextBoolean());
            case 4 -> new ReplaceVoters(randomAddresses(random), random.nextBoolean());
            case 5 -> new RemoveLearners(new TreeSet<>(randomAddresses(random).keySet()));
            default -> new Batch(List.of(randomChange(random), randomChange(random)));
        };
    }

    private static SortedMap<MemberId, String> randomAddresses(SplittableRandom random) {
        var chosen = new TreeMap<MemberId, String>();
        ExampleGroups.at(1, 2, 3, 4, 5, 6, 7)
                .forEach((id, address) -> {
                    if (random.nextInt(3) == 0) {
                        chosen.put(id, address);
                    }
                });
        return chosen;
    }
}
