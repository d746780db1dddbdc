package io.balsa.raft.testkit.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.raft.log.ContractViolation;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// Assertions about messages for broken rules.
final class ContractAssertions {
    private ContractAssertions() {}

    static void assertBreaks(String rule, ThrowingCallable operation) {
        assertThatThrownBy(operation)
                .isInstanceOf(ContractViolation.class)
                .hasMessageContaining(rule);
    }
}
