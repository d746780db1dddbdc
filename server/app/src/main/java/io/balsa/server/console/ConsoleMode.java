package io.balsa.server.console;

/// What the web console offers.
public enum ConsoleMode {
    ON,
    /// Shows everything but offers no changes. This is a convenience, not a protection: the APIs
    /// still allow whatever a user's roles permit.
    READ_ONLY,
    /// There is no console.
    OFF
}
