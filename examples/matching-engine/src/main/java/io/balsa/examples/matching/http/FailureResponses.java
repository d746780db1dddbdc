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
            case RaftException.Overloaded _ -> 429;
            case RaftException.DiskFull _ -> 507;
            case RaftException.TooLarge _ -> 413;
            case RaftException.OutcomeUnknown _, RaftException.TimedOut _ -> 504;
            case RaftException.ChangeRejected _ -> 409;
            default -> 503;
        };
    }
}
