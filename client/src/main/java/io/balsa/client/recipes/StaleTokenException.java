package io.balsa.client.recipes;

/// A write used a fencing token that a later lock holder has superseded.
public final class StaleTokenException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public StaleTokenException(String message) {
        super(message);
    }

    /// The fencing check for any protected resource: accepts only the highest token so far, or a
    /// higher one.
    ///
    /// @param what names the resource in the message
    /// @throws StaleTokenException if the token is lower than the highest
    public static void check(long fencingToken, long highest, String what) {
        if (fencingToken < highest) {
            throw new StaleTokenException(
                    "%s: fencing token %d is stale, the latest holder has %d"
                            .formatted(what, fencingToken, highest));
        }
    }
}
