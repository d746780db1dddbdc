package io.balsa.raft.log;

/// Somebody broke a contract: the store or state machine that must keep it, or its user. This is a
/// bug, not a fault of the environment. The member stops.
public final class ContractViolation extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /// @param contract the contract that contains the rule
    /// @param rule the rule, as a sentence
    /// @param seen what happened instead
    public ContractViolation(String contract, String rule, String seen) {
        super("%s: %s, and it was not so: %s".formatted(contract, rule, seen));
    }
}
