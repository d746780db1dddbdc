package io.balsa.server.config;

/// A socket that a member listens on.
///
/// @param key the setting that asked for it, for messages
/// @param isTlsOptional whether a TLS socket also serves plaintext, because its address is listed
///   with both schemes
public record Listener(Purpose purpose, ListenUrl url, String key, boolean isTlsOptional) {
    /// What a socket serves.
    public enum Purpose {
        PEERS("peers"),
        /// gRPC, and also HTTP unless there is a listener for [#HTTP_CLIENTS].
        CLIENTS("clients"),
        /// HTTP only.
        HTTP_CLIENTS("HTTP clients"),
        /// Metrics and health checks only.
        METRICS("metrics");

        private final String words;

        Purpose(String words) {
            this.words = words;
        }

        @Override
        public String toString() {
            return words;
        }
    }

    public boolean servesPlaintext() {
        return !url.isTls() || isTlsOptional;
    }
}
