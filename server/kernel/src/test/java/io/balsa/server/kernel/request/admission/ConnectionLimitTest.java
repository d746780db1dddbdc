package io.balsa.server.kernel.request.admission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

class ConnectionLimitTest {
    private final ConnectionLimit limit = new ConnectionLimit(80);
    private final List<String> displaced = new ArrayList<>();

    @Test
    void untrustedConnectionsDisplaceOnlyEachOther() {
        connect("honest", 70, true);
        connect("anonymous", 1_000, false);

        assertThat(displaced).hasSize(990).containsOnly("anonymous");
    }

    @Test
    void anOwnerWithAllConnectionsYieldsToAnotherAndCannotTakeThemBack() {
        connect("greedy", 80, true);
        connect("honest", 30, true);
        connect("greedy", 1_000, true);
        connect("anonymous", 1_000, false);

        assertThat(displaced).hasSize(2_030).doesNotContain("honest");
    }

    @Test
    void aLowerLimitDisplacesTheGreedy() {
        connect("honest", 5, true);
        connect("greedy", 65, true);

        limit.resize(16);

        assertThat(displaced).hasSize(54).containsOnly("greedy");
    }

    @Test
    void aNewcomerHasTimeForItsFirstRequest() {
        connect("greedy", 80, true);
        connect("anonymous", 80, false);
        var slot = admit("host", "honest");
        connect("anonymous", 4, false);
        limit.trust(slot, "honest");
        connect("anonymous", 1_000, false);

        assertThat(displaced).doesNotContain("honest");
    }

    @Test
    void theAddressWithMostConnectionsYieldsFirst() {
        admit("elsewhere", "idle");
        connect("anonymous", 1_000, false);

        assertThat(displaced).doesNotContain("idle");
    }

    @Test
    void aClosedConnectionFreesItsSlot() {
        for (var i = 0; i < 1_000; i++) {
            var slot = admit("host", "short");
            limit.trust(slot, "short");
            limit.release(slot);
        }

        assertThat(displaced).isEmpty();
    }

    private void connect(String owner, int connections, boolean isTrusted) {
        for (var i = 0; i < connections; i++) {
            var slot = admit("host", owner);
            if (isTrusted) {
                limit.trust(slot, owner);
            }
        }
    }

    private ConnectionLimit.Slot admit(String address, String name) {
        return limit.admit(address, () -> displaced.add(name));
    }
}
