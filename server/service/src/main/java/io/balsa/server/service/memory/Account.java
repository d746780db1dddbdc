package io.balsa.server.service.memory;

/// What memory is used for. The accounts draw on one total, and only responses may take all of it.
/// So calls that stay open leave room for requests, and requests for their responses.
public enum Account {
    /// Requests that have arrived, completely or partly, and have no response yet.
    REQUESTS(2),

    /// What requests take in addition once they are decoded. This account has a total of its own,
    /// because requests wait for it while they hold their bytes.
    DECODED(1),

    /// What has arrived of requests that wait for their memory, or for their service.
    INPUT(3),

    /// What connections hold for no request: incomplete frames, and headers and acknowledgements
    /// that clients have not read.
    BUFFERS(4),

    /// Calls that stay open, such as streams and lock waits.
    STREAMS(2),

    /// Watches, with their keys.
    WATCHES(3),

    /// Responses that clients have not read yet.
    RESPONSES(1);

    private final int divisor;

    Account(int divisor) {
        this.divisor = divisor;
    }

    long bytesMax(long totalBytes) {
        return totalBytes / divisor;
    }
}
