package io.balsa.raft.log;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicReference;

/// Detects two threads that use an object at the same time, where its contract allows only one.
public final class ConcurrentUseCheck {
    private final AtomicReference<@Nullable Thread> inside = new AtomicReference<>();
    private final String contract;
    private final String rule;

    /// @param contract the contract that contains the rule
    /// @param rule the rule, as a sentence
    public ConcurrentUseCheck(String contract, String rule) {
        this.contract = contract;
        this.rule = rule;
    }

    /// Begins a use. [#leave()] must follow in any case.
    ///
    /// @throws ContractViolation when another thread is using the object
    public void enter() {
        var other = inside.compareAndExchange(null, Thread.currentThread());
        if (other != null) {
            throw new ContractViolation(
                    contract,
                    rule,
                    "%s entered while %s was inside"
                            .formatted(Thread.currentThread().getName(), other.getName()));
        }
    }

    public void leave() {
        inside.set(null);
    }
}
