package io.balsa.cli.terminal;

/// Exit codes. Scripts rely on these numbers.
public final class ExitCode {
    public static final int OK = 0;

    /// The request was not applied: the key does not exist, a write was rejected, or a member
    /// failed.
    public static final int FAILED = 1;

    /// The command line or the configuration is invalid.
    public static final int USAGE = 2;

    /// No member could be reached.
    public static final int UNREACHABLE = 3;

    /// Nothing was changed, and a retry may succeed: no leader, overloaded, or timed out.
    public static final int UNAVAILABLE = 4;

    /// It is unknown whether the request was applied. Check before retrying.
    public static final int UNKNOWN = 5;

    private ExitCode() {}
}
