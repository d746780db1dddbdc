package io.balsa.server.kernel.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.wire.v1.JoinResponse;

import org.junit.jupiter.api.Test;

import java.util.SplittableRandom;

class TicketsTest {
    private static final long CLUSTER = 7;

    private final Tickets tickets = new Tickets(new SplittableRandom(1));
    private final JoinResponse.Builder damaged = JoinResponse.newBuilder().setCluster(CLUSTER);

    @Test
    void aMemberHoldsOnlyTheTicketWhoseHashItShows() {
        var member = damaged.setTicketHash(tickets.ownHash()).build();

        assertThat(Tickets.isHeldBy(tickets.own(), member, CLUSTER)).isTrue();
        assertThat(Tickets.isHeldBy(tickets.own(), member, CLUSTER + 1)).isFalse();
        assertThat(Tickets.isHeldBy(tickets.ownHash(), member, CLUSTER)).isFalse();
        assertThat(Tickets.isHeldBy(ByteString.EMPTY, member, CLUSTER)).isFalse();
    }

    @Test
    void aMemberWithoutTicketsIsCheckedForEachRead() {
        assertThat(Tickets.isHeldBy(ByteString.EMPTY, damaged.build(), CLUSTER)).isTrue();

        tickets.accept(ByteString.EMPTY);

        assertThat(tickets.isAccepted(ByteString.EMPTY)).isFalse();
    }
}
