package io.balsa.raft.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.PeerTransport.Link;
import io.balsa.raft.testkit.network.Mailbox;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The part of [TransportContract] about links: which members they reach, and how they begin and
/// end.
public abstract class TransportLinksContract extends TransportFixture {
    @Test
    void deliversNothingThroughAClosedLink() {
        var one = new Mailbox();
        var before = new Mailbox();
        var after = new Mailbox();
        var link = network().open(ONE).join(FIRST, one);
        var two = network().open(TWO);
        var linkOfTwo = two.join(FIRST, before);
        deliver(link, ExampleMessages.appended(1), TWO, before);

        linkOfTwo.close();
        linkOfTwo.send(ONE, ExampleMessages.appended(2));
        var nextLinkOfTwo = two.join(FIRST, after);
        deliver(link, ExampleMessages.appended(3), TWO, after);
        before.clear(); // What was being delivered when the link was closed has arrived.
        deliver(link, ExampleMessages.appended(4), TWO, after);

        deliver(nextLinkOfTwo, ExampleMessages.appended(5), ONE, one);

        assertThat(before.mail()).isEmpty();
        assertThat(one.hasMessage(ExampleMessages.appended(2))).isFalse();
    }

    @Test
    void rejectsAGroupThatHasJoinedUntilItsLinkIsClosed() {
        var first = new Mailbox();
        var second = new Mailbox();
        var link = network().open(ONE).join(FIRST, new Mailbox());
        var two = network().open(TWO);
        var linkOfTwo = two.join(FIRST, first);

        assertThatThrownBy(() -> two.join(FIRST, second)).isInstanceOf(IllegalStateException.class);
        deliver(link, ExampleMessages.appended(1), TWO, first);
        assertThat(second.mail()).isEmpty();

        linkOfTwo.close();
        var nextLinkOfTwo = two.join(FIRST, second);
        linkOfTwo.close(); // A second close must not affect the link that replaced it.
        deliver(link, ExampleMessages.appended(2), TWO, second);
        assertThatThrownBy(() -> two.join(FIRST, first)).isInstanceOf(IllegalStateException.class);
        nextLinkOfTwo.close();
    }

    @Test
    @Timeout(120)
    void closesWhileMessagesWaitAndIsQuietThen() {
        var one = new Mailbox();
        var two = new Mailbox();
        var transport = network().open(ONE);
        var link = transport.join(FIRST, one);
        var transportTwo = network().open(TWO);
        var linkOfTwo = transportTwo.join(FIRST, two);
        deliver(link, ExampleMessages.appended(1), TWO, two);
        for (int i = 0; i < 1_000; i++) {
            linkOfTwo.send(ONE, ExampleMessages.entries(10, 1_000));
        }

        transport.close();
        transport.close();
        one.clear();
        link.send(TWO, ExampleMessages.appended(2));

        sendUntil("unreachable", linkOfTwo, ONE, () -> two.unreachable().contains(ONE));
        assertThat(one.mail()).isEmpty();
        assertThat(one.unreachable()).isEmpty();
        assertThat(two.hasMessage(ExampleMessages.appended(2))).isFalse();
    }

    @Test
    void neverDeliversToAnotherMemberThatSitsAtTheAddress() {
        var one = new Mailbox();
        var two = new Mailbox();
        var three = new Mailbox();
        var link = network().open(ONE).join(FIRST, one);
        network().open(TWO).join(FIRST, two);
        network().open(THREE).join(FIRST, three);

        sendToTheAddressOfThree(link, one, two, three);

        deliver(link, ExampleMessages.appended(2), THREE, three);
        assertThat(three.mail())
                .extracting(Mailbox.Mail::message)
                .containsOnly(ExampleMessages.appended(2));
    }

    @Test
    void usesAMembersLatestAddress() {
        var one = new Mailbox();
        var two = new Mailbox();
        var three = new Mailbox();
        var link = network().open(ONE).join(FIRST, one);
        network().open(TWO).join(FIRST, two);
        network().open(THREE).join(FIRST, three);
        sendToTheAddressOfThree(link, one, two, three);

        link.members(members(TWO));

        deliver(link, ExampleMessages.appended(2), TWO, two);
    }

    /// Gives member 2 the address of member 3, and sends to it until that has failed. A transport
    /// that finds members in another way still reaches member 2.
    private void sendToTheAddressOfThree(Link link, Mailbox one, Mailbox two, Mailbox three) {
        deliver(link, ExampleMessages.appended(1), TWO, two);
        one.clear();

        link.members(members(THREE));
        sendUntil(
                "delivery or failure",
                link,
                TWO,
                () ->
                        one.unreachable().contains(TWO)
                                || two.hasMessage(ExampleMessages.appended(-1))
                                || !three.mail().isEmpty());
        assertThat(three.mail()).isEmpty();
    }

    /// The addresses for member 1, with the address of `there` for member 2.
    private SortedMap<MemberId, String> members(MemberId there) {
        var addresses = new TreeMap<MemberId, String>();
        addresses.put(ONE, network().address(ONE, ONE));
        addresses.put(TWO, network().address(ONE, there));
        addresses.put(THREE, network().address(ONE, THREE));
        return addresses;
    }

    @Test
    void ignoresAnUnparsableAddress() {
        var two = new Mailbox();
        var link = network().open(ONE).join(FIRST, new Mailbox());
        network().open(TWO).join(FIRST, two);

        link.members(new TreeMap<>(Map.of(TWO, "somewhere, but not here")));

        deliver(link, ExampleMessages.appended(1), TWO, two);
    }
}
