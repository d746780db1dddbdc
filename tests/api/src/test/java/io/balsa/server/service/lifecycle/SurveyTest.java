package io.balsa.server.service.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.wire.v1.JoinResponse;

import org.junit.jupiter.api.Test;

import java.util.List;

/// Which of two clusters prevails.
class SurveyTest {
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
