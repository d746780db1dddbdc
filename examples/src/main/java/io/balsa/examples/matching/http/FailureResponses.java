package io.balsa.examples.matching.http;

import io.balsa.raft.RaftException;

/// Maps failures of the member to HTTP responses.
final class FailureResponses {
    private FailureResponses() {}

    static Response reply(Throwable cause) {
        if (cause instanceof RaftException failure) {
            return JsonResponses.failure(
                    status(failure),
                    failure.getMessage()
                            + (failure.mayHaveBeenApplied()
                                    ? "; it may have been applied"
                                    : "; it was not applied"));
        }
        throw new IllegalStateException(cause);
    }

    private static int status(RaftException failure) {
        return switch (failure) {
            case RaftException.Overloaded unused -> 429;
            case RaftException.DiskFull unused -> 507;
            case RaftException.TooLarge unused -> 413;
            case RaftException.OutcomeUnknown unused -> 504;
            case RaftException.TimedOut unused -> 504;
            case RaftException.ChangeRejected unused -> 409;
            default -> 503;
        };
    }
}
