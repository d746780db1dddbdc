package io.balsa.simulator.property.operator;

import io.balsa.raft.peer.Identity;
import io.balsa.simulator.cluster.CommittedMemberships;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;

import java.util.ArrayList;
import java.util.List;

/// A joining member learns an id that a committed membership has for its address. However often it
/// crashes and retries, it is added only once.
public final class JoinersGetTheirOwnId implements Property {
    private final World world;
    private final CommittedMemberships history;
    private final List<Join> joins = new ArrayList<>();

    private record Join(SimulatedServer machine, Identity learned) {}

    public JoinersGetTheirOwnId(World world, CommittedMemberships history) {
        this.world = world;
        this.history = history;
    }

    public void onJoined(SimulatedServer machine, Identity learned) {
        joins.add(new Join(machine, learned));
        // Two processes with one id would break the simulated network first. But the history hears
        // of a new id through a listener, which the leader's response can overtake.
        if (history.latest().members().contains(learned.member())) {
            check(joins.getLast());
        }
    }

    @Override
    public void check() {
        joins.forEach(this::check);
    }

    private void check(Join join) {
        var config = join.machine.config();
        var address = config.node().advertised().toString();
        var added =
                history.entries().stream()
                        .flatMap(entry -> entry.membership().addresses().entrySet().stream())
                        .filter(member -> member.getValue().equals(address))
                        .map(member -> member.getKey())
                        .distinct()
                        .toList();
        if (!added.equals(List.of(join.learned.member()))) {
            world.fail(
                    getClass(),
                    "the process at %s became %s, but was added as %s"
                            .formatted(address, join.learned, added));
        }
    }
}
