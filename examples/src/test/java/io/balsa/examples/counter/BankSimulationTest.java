package io.balsa.examples.counter;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.StateView;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.testkit.simulation.StateMachineSimulation;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.Callable;

/// Shows how an application simulates its state machine, and that this finds its bugs.
class BankSimulationTest {
    @Test
    void noFaultLosesMoney() {
        StateMachineSimulation.of(Bank::new)
                .commands(random -> Bank.transfer(random.nextInt(4), random.nextInt(4), 30))
                .invariant("no money is lost", bank -> bank.total() == 400)
                .state(Bank::balances)
                .run(20);
    }

    @Test
    void findsARestoreThatRestoresNothing() {
        class Forgetful extends Bank {
            @Override
            public void restore(InputStream in) {}
        }

        assertThatThrownBy(() -> simulation(Forgetful::new).run(1)).hasMessageContaining("seed ");
    }

    @Test
    void findsASnapshotThatCannotBeWritten() {
        class Unwritable extends Bank {
            @Override
            public StateView view() {
                return out -> {
                    throw new IOException("not serializable");
                };
            }
        }

        assertThatThrownBy(() -> simulation(Unwritable::new).run(1))
                .hasMessageContaining("not serializable");
    }

    @Test
    void findsStateThatNoSnapshotHolds() {
        class WithFee extends Bank {
            private int transfers;

            @Override
            public Boolean apply(EntryId id, ByteBuffer command) {
                return ++transfers % 7 != 0 && super.apply(id, command);
            }
        }

        assertThatThrownBy(() -> simulation(WithFee::new).run(20)).hasMessageContaining("seed ");
    }

    @Test
    void namesTheInvariantThatIsViolated() {
        var simulation =
                simulation(Bank::new)
                        .invariant("all are rich", bank -> !bank.balances().contains(10));

        assertThatThrownBy(() -> simulation.run(20)).hasMessageContaining("all are rich");
    }

    private static StateMachineSimulation<Bank> simulation(Callable<Bank> banks) {
        return StateMachineSimulation.of(banks)
                .commands(random -> Bank.transfer(random.nextInt(4), random.nextInt(4), 30))
                .state(Bank::balances);
    }
}
