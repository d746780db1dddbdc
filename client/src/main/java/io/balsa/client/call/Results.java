package io.balsa.client.call;

/// Explicitly discards results. Java 17 has no unnamed variables.
public final class Results {
    private Results() {}

    /// Discards the result of a call made for its side effect.
    public static void ignore(Object result) {}
}
