package io.balsa.verification.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.ValueUnavailableException;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.List;

/// A flipped bit anywhere in the revision files is never served, is found, and is repaired.
class BitRotTest {
    private static final int COMMANDS = 60;
    private static final List<Command> LOG = Replica.randomLog(7, COMMANDS);

    private static Replica replica(long seed) throws IOException {
        var replica = new Replica(LOG, seed);
        replica.runThrough(COMMANDS);
        replica.cleanAll();
        return replica;
    }

    @Test
    void isFoundByTheScrubAndRepairedFromAnotherMember() throws Exception {
        var healthy = new Replica(LOG, 0);
        healthy.applyThrough(COMMANDS); // Its files end elsewhere, and are not cleaned.
        var content = healthy.content();
        for (var seed = 0; seed < 300; seed++) {
            var replica = replica(seed);
            var file = replica.disk.flipAnyBit();

            assertServesOnly(content, replica);
            assertThatThrownBy(() -> scrub(replica)).hasMessageContaining(file);
            assertThat(replica.repair(healthy)).isEmpty();

            scrub(replica);
            assertThat(replica.content()).isEqualTo(content);
            replica.restart();
            scrub(replica);
            assertThat(replica.content()).isEqualTo(content);
        }
    }

    private static void assertServesOnly(List<Object> content, Replica replica) throws Exception {
        try {
            assertThat(replica.content()).isEqualTo(content);
        } catch (ValueUnavailableException expected) {
            assertThat(replica.store.upkeep().statistics().damaged()).hasSize(1);
        }
    }

    private static void scrub(Replica replica) throws IOException {
        var damaged = replica.store.upkeep().statistics().damaged();
        if (!damaged.isEmpty()) {
            throw new IOException("a read has found " + damaged);
        }
        while (replica.store.upkeep().scrub(1_000)) {
            // Each call is one step.
        }
    }
}
