package io.balsa.raft.core;

import static io.balsa.raft.core.LoneMember.TWO;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.Message.Appended;

import org.junit.jupiter.api.Test;

/// Checks how a leader treats an unproven follower, with the number 77.
class UnprovenFollowerTest {
    private static final long SENT = 100;

    private final FollowerLogTrust.Unproven unproven = new FollowerLogTrust.Unproven();

    private boolean receive(long stamp, long number) {
        return unproven.onResponse(new Appended(2, 1, stamp, number), SENT, 5);
    }

    @Test
    void beginsWithTheFollowersReportAndEndsWithALaterResponse() {
        assertThat(receive(90, 77)).isTrue();
        assertThat(unproven.isActive()).isTrue();

        assertThat(receive(SENT + 1, Message.NO_UNPROVEN_ID)).isTrue();
        assertThat(unproven.isActive()).isFalse();
    }

    /// Such a response was sent before the follower lost its disk.
    @Test
    void isNotEndedByAResponseToWhatWasSentBefore() {
        receive(90, 77);

        assertThat(receive(SENT, Message.NO_UNPROVEN_ID)).isFalse();

        assertThat(unproven.isActive()).isTrue();
    }

    @Test
    void isNotBegunAgainByItsLateResponsesHoweverManyCameSince() {
        receive(90, 77);
        receive(SENT + 1, Message.NO_UNPROVEN_ID);
        receive(SENT + 2, Message.NO_UNPROVEN_ID);

        assertThat(receive(95, 77)).isTrue();

        assertThat(unproven.isActive()).isFalse();
    }

    @Test
    void isAnotherOneInAnotherRunOfTheFollower() {
        receive(90, 77);
        assertThat(unproven.takeRound()).isTrue();
        assertThat(unproven.takeRound()).isFalse();

        unproven.onResponse(new Appended(2, 1, 200, 78), 200, 9);

        assertThat(unproven.takeRound()).isTrue();
        assertThat(unproven.isConfirmedBy(200)).isFalse();
        assertThat(unproven.isConfirmedBy(201)).isTrue();
        assertThat(unproven.provenMessage(2)).isEqualTo(new Message.Proven(2, 78));
    }

    @Test
    void hasCaughtUpByWhatTheFollowerHasAcknowledgedSinceItBegan() {
        assertThat(unproven.hasCaughtUp()).isFalse();
        unproven.onResponse(new Appended(2, 8, 200, 77), 200, 9);
        assertThat(unproven.hasCaughtUp()).isFalse();

        unproven.onResponse(new Appended(2, 9, 201, 77), 200, 12);
        unproven.onResponse(new Appended(2, 7, 202, 77), 200, 12);
        assertThat(unproven.hasCaughtUp()).isTrue();

        unproven.onResponse(new Appended(2, 8, 203, 78), 203, 9);
        assertThat(unproven.hasCaughtUp()).isFalse();
    }

    @Test
    void isNotRevivedByEarlierResponses() {
        receive(90, 77);
        receive(SENT + 1, Message.NO_UNPROVEN_ID);

        assertThat(receive(SENT, Message.NO_UNPROVEN_ID)).isFalse();
        assertThat(receive(SENT, 76)).isFalse();
        assertThat(receive(SENT + 1, Message.NO_UNPROVEN_ID)).isTrue();

        assertThat(unproven.isActive()).isFalse();
    }

    /// Responses to a snapshot have no stamp.
    @Test
    void countsASnapshotResponseOnceTheFollowerIsProven() {
        assertThat(receive(Message.NO_STAMP, Message.NO_UNPROVEN_ID)).isTrue();
        receive(90, 77);
        assertThat(receive(Message.NO_STAMP, Message.NO_UNPROVEN_ID)).isFalse();
        assertThat(unproven.isActive()).isTrue();
        receive(SENT + 1, Message.NO_UNPROVEN_ID);

        assertThat(receive(Message.NO_STAMP, Message.NO_UNPROVEN_ID)).isTrue();
    }

    /// The follower was isolated in between, and returns with the same number.
    @Test
    void isAnotherOneOnceItWasForgotten() {
        unproven.onResponse(new Appended(2, 8, 90, 77), SENT, 5);
        assertThat(unproven.hasCaughtUp()).isTrue();
        unproven.forget();
        assertThat(unproven.isActive()).isFalse();

        unproven.onResponse(new Appended(2, 1, 200, 77), 200, 5);

        assertThat(unproven.hasCaughtUp()).isFalse();
    }

    @Test
    void isForgottenWithTheOneBefore() {
        receive(90, 77);
        receive(SENT + 1, Message.NO_UNPROVEN_ID);
        unproven.forget();

        receive(200, 77);

        assertThat(unproven.isActive()).isTrue();
    }

    /// A leader's clock may start at any value.
    @Test
    void isNoticedInAResponseWithAnyStamp() {
        var early = LoneMember.leading(2, 1);

        early.receive(TWO, new Appended(2, 2, 0, 77));

        assertThat(requireNonNull(early.raft().followers().get(TWO)).matchedIndex()).isEqualTo(2);
    }
}
