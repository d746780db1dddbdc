package io.balsa.server.console;

/// What the web console offers.
public enum ConsoleMode {
    ON,
    /// It shows everything and changes nothing. This is for convenience and protects nothing: who
    /// may use the APIs can do what their users and roles permit.
    READ_ONLY,
    /// There is no console.
    OFF
}
