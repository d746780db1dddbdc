package io.balsa.kv.store.command;

/// Notified on the apply thread before and after each command, so that it can be timed without a
/// clock in the store. It must be fast.
public interface CommandListener {
    CommandListener NONE = new CommandListener() {};

    /// The store is about to apply a command.
    default void onApply(Command command) {}

    /// The store has applied the command, or rejected it.
    default void onApplied(Command command, boolean succeeded) {}
}
