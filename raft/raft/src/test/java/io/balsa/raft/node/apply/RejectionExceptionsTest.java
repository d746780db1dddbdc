package io.balsa.raft.node.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.raft.model.ChangeRejection;
import io.balsa.raft.node.LocalGroup;

import org.junit.jupiter.api.Test;

/// Checks the error messages of rejected changes.
class RejectionExceptionsTest {
    @Test
    void namesTheLimitAndWhatToDo() {
        var rejection = new ChangeRejection.TooManyNoOpChanges(1_024);

        var told = RejectionExceptions.asException(rejection, LocalGroup.voters(3));

        assertThat(told.reason()).isEqualTo(rejection);
        assertThat(told.mayHaveBeenApplied()).isFalse();
        assertThat(told)
                .hasMessageContaining("no-op changes")
                .hasMessageContaining("noOpChangesMax = 1024")
                .hasMessageContaining("retry");
    }
}
