package io.balsa.raft.log;

/// A store, a state machine or its caller violated a contract. This is a bug, not a fault of the
/// environment. The member stops.
public final class ContractViolation extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /// @param contract the contract that contains the rule
    /// @param rule the rule, as a sentence
    /// @param seen what happened instead
    public ContractViolation(String contract, String rule, String seen) {
        super("%s: contract violated: %s (%s)".formatted(contract, rule, seen));
    }
}
