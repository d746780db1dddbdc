package io.balsa.server.kernel.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.kernel.lock.LockAttempt.CleanupMemory;
import io.balsa.server.kernel.request.RequestMemory;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.MemoryBudget;

import org.junit.jupiter.api.Test;

class CleanupMemoryTest {
    private final MemoryBudget budget = MemoryBudget.exclusive(4 << 10);

    private final RequestMemory call =
            new RequestMemory() {
                @Override
                public boolean stayOpen(long bytes) {
                    return true;
                }

                @Override
                public MemoryBudget budget(Account account) {
                    return budget;
                }
            };

    @Test
    void isHeldUntilItsLastUserReleasesIt() {
        var first = new CleanupMemory(call);
        var second = new CleanupMemory(call);
        assertThat(first.retain()).isTrue();
        assertThat(first.retain()).isTrue();

        first.release();
        assertThat(second.retain()).isFalse();

        first.release();
        assertThat(second.retain()).isTrue();
    }
}
