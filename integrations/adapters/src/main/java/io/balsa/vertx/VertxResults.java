package io.balsa.vertx;

/// Explicitly discards results. Java 17 has no unnamed variables.
final class VertxResults {
    private VertxResults() {}

    /// Discards the result of a call made for its side effect.
    static void ignore(Object result) {}
}
