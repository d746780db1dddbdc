package io.balsa.raft.net.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.raft.model.GroupId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.net.socket.AddressBook.Advertised;
import io.balsa.raft.net.socket.AddressBook.PossibleAddresses;
import io.balsa.raft.peer.PeerAddress;

import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

class AddressBookTest {
    private static final MemberId ONE = MemberId.of(1);
    private static final MemberId TWO = MemberId.of(2);
    private static final GroupId OTHER = new GroupId(2);

    private final AddressBook book =
            new AddressBook(MemberId.of(3), new RateLimitedLog(NOPLogger.NOP_LOGGER, () -> 0));

    @Test
    void aMemberIsRemovedOnceNoGroupHasIt() {
        var leaving = MemberId.of(7);
        var addresses = new TreeMap<>(Map.of(leaving, "10.0.0.7:2380"));
        book.setMembership(GroupId.FIRST, addresses);
        book.setMembership(OTHER, addresses);
        assertThat(book.isRemoved(leaving)).isFalse();

        book.setRemoved(GroupId.FIRST, Set.of(leaving));
        assertThat(book.isRemoved(leaving)).isFalse();
        book.setRemoved(OTHER, Set.of(leaving));

        assertThat(book.isRemoved(leaving)).isTrue();
    }

    @Test
    void usesTheConfigurationUntilThereIsALog() {
        book.configure(Map.of(ONE, at(1), TWO, at(2)));
        book.join(GroupId.FIRST);
        assertThat(book.addresses()).isEqualTo(Map.of(ONE, only(1), TWO, only(2)));

        setMembership(GroupId.FIRST, Map.of(ONE, "127.0.0.1:1"));
        assertThat(book.addresses()).isEqualTo(Map.of(ONE, only(1)));
    }

    /// When all members have moved, the addresses in the log can only be corrected after the
    /// members have found each other.
    @Test
    void triesTheConfiguredAddressAfterTheLoggedOne() {
        book.configure(Map.of(ONE, at(1), TWO, at(2)));
        book.join(GroupId.FIRST);

        setMembership(GroupId.FIRST, Map.of(ONE, "127.0.0.1:9", TWO, "127.0.0.1:2"));

        assertThat(book.addresses())
                .isEqualTo(Map.of(ONE, PossibleAddresses.of(at(9), at(1)), TWO, only(2)));
    }

    @Test
    void skipsAnAddressThatTheLogAssignsToAnotherMember() {
        book.configure(Map.of(ONE, at(1)));
        book.join(GroupId.FIRST);

        setMembership(GroupId.FIRST, Map.of(ONE, "127.0.0.1:9", TWO, "127.0.0.1:1"));

        assertThat(book.addresses()).isEqualTo(Map.of(ONE, only(9), TWO, only(1)));
    }

    /// This happens, for example, after a restore in another network that assigns the same
    /// addresses in another order.
    @Test
    void findsMembersThatHaveSwappedAddresses() {
        book.configure(Map.of(ONE, at(2), TWO, at(3)));
        book.join(GroupId.FIRST);

        setMembership(
                GroupId.FIRST,
                Map.of(ONE, "127.0.0.1:1", TWO, "127.0.0.1:2", MemberId.of(3), "127.0.0.1:3"));

        assertThat(book.addresses())
                .containsEntry(ONE, PossibleAddresses.of(at(1), at(2)))
                .containsEntry(TWO, PossibleAddresses.of(at(2), at(3)));
    }

    @Test
    void keepsTheConfigurationForAGroupWithoutKnownMembers() {
        book.configure(Map.of(TWO, at(2)));
        book.join(GroupId.FIRST);
        book.join(OTHER);
        setMembership(GroupId.FIRST, Map.of(ONE, "10.0.0.9:9"));
        assertThat(book.addresses()).containsOnlyKeys(ONE, TWO);

        book.leave(OTHER);
        assertThat(book.addresses()).containsOnlyKeys(ONE);
    }

    @Test
    void fallsBackToTheConfigurationForAnInvalidLoggedAddress() {
        book.configure(Map.of(ONE, at(1)));
        book.join(GroupId.FIRST);
        setMembership(GroupId.FIRST, Map.of(ONE, "in process", TWO, "in process"));

        assertThat(book.addresses()).isEqualTo(Map.of(ONE, only(1)));
    }

    @Test
    void usesTheAdvertisedAddressOfAnUnknownMember() {
        book.configure(Map.of(ONE, at(1)));
        assertThat(book.onAdvertised(ONE, new Advertised(at(7), null))).isTrue();
        assertThat(book.onAdvertised(TWO, new Advertised(at(8), null))).isTrue();
        assertThat(book.onAdvertised(TWO, new Advertised(at(8), null))).isFalse();

        assertThat(book.addresses()).isEqualTo(Map.of(ONE, only(1), TWO, only(8)));
    }

    @Test
    void triesTheAddressInAMembersOwnLogButNotTheOneThatItMerelyClaims() {
        book.onAdvertised(ONE, new Advertised(at(7), at(7)));
        book.onAdvertised(TWO, new Advertised(at(8), at(2)));

        setMembership(GroupId.FIRST, Map.of(ONE, "127.0.0.1:1", TWO, "127.0.0.1:2"));

        assertThat(book.addresses())
                .isEqualTo(Map.of(ONE, PossibleAddresses.of(at(1), at(7)), TWO, only(2)));
    }

    @Test
    void forgetsTheFirstOfTooManyCallers() {
        for (var id = 1; id <= 65; id++) {
            book.onAdvertised(MemberId.of(id), new Advertised(at(id), null));
        }

        assertThat(book.addresses()).hasSize(64).doesNotContainKey(ONE);
    }

    private void setMembership(GroupId group, Map<MemberId, String> addresses) {
        book.setMembership(group, new TreeMap<>(addresses));
    }

    private static PossibleAddresses only(int port) {
        return PossibleAddresses.of(at(port));
    }

    private static PeerAddress at(int port) {
        return new PeerAddress("127.0.0.1", port);
    }
}
