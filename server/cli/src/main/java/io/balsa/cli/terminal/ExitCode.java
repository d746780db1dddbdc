package io.balsa.cli.terminal;

/// Exit codes. Scripts rely on these numbers.
public final class ExitCode {
    public static final int OK = 0;

    /// The request was not carried out: the key does not exist, a write was refused, or a member
    /// failed.
    public static final int FAILED = 1;

    /// The command line or the configuration is invalid.
    public static final int USAGE = 2;

    /// No member could be reached.
    public static final int UNREACHABLE = 3;

    /// Nothing was changed, and the command may work in a moment: no leader, overloaded, no answer
    /// in time.
    public static final int NOT_NOW = 4;

    /// It is unknown whether the request was carried out. Check before repeating it.
    public static final int UNKNOWN = 5;

    private ExitCode() {}
}
