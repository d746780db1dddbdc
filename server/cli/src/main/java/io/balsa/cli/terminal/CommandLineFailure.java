package io.balsa.cli.terminal;

import org.jspecify.annotations.Nullable;

/// Fails a command with an exit code and an actionable message. [#json] is the machine-readable
/// form.
public final class CommandLineFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int exitCode;
    private final transient Details details;

    /// The details of a failure.
    ///
    /// @param code a machine-readable error code
    /// @param member the contacted member, `host:port`; null if the failure is not about one
    /// @param hint what to do; empty if the message says it
    /// @param mayHaveBeenApplied whether the request may have been applied, or may still be
    public record Details(
            String code, @Nullable String member, String hint, boolean mayHaveBeenApplied) {
        Details(String code) {
            this(code, null, "", false);
        }
    }

    private CommandLineFailure(
            int exitCode, String message, Details details, @Nullable Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
        this.details = details;
    }

    /// A failure with an exit code of [ExitCode].
    public static CommandLineFailure of(
            int exitCode, String message, Details details, @Nullable Throwable cause) {
        return new CommandLineFailure(exitCode, message, details, cause);
    }

    /// The request was not applied.
    public static CommandLineFailure failed(String message) {
        return new CommandLineFailure(ExitCode.FAILED, message, new Details("failed"), null);
    }

    /// The request was not applied, because of `cause`.
    public static CommandLineFailure failed(String message, Throwable cause) {
        return new CommandLineFailure(ExitCode.FAILED, message, new Details("failed"), cause);
    }

    /// There is no such key.
    public static CommandLineFailure notFound(String message) {
        return new CommandLineFailure(ExitCode.FAILED, message, new Details("not_found"), null);
    }

    /// The command line is invalid.
    public static CommandLineFailure usage(String message) {
        return new CommandLineFailure(ExitCode.USAGE, message, new Details("usage"), null);
    }

    /// No member could be reached.
    public static CommandLineFailure unreachable(String message) {
        return new CommandLineFailure(
                ExitCode.UNREACHABLE, message, new Details("unreachable"), null);
    }

    /// Nothing was changed, and a retry may succeed.
    public static CommandLineFailure unavailable(String message) {
        return new CommandLineFailure(
                ExitCode.UNAVAILABLE, message, new Details("unavailable"), null);
    }

    /// This failure with a hint on what to do.
    public CommandLineFailure hint(String hint) {
        var changed = new Details(details.code, details.member, hint, details.mayHaveBeenApplied);
        return new CommandLineFailure(exitCode, "" + getMessage(), changed, getCause());
    }

    /// This failure with one more line in its hint.
    public CommandLineFailure note(String line) {
        return hint(details.hint.isEmpty() ? line : details.hint + "\n" + line);
    }

    /// This failure with the member that it concerns.
    public CommandLineFailure at(String member) {
        var changed = new Details(details.code, member, details.hint, details.mayHaveBeenApplied);
        return new CommandLineFailure(exitCode, "" + getMessage(), changed, getCause());
    }

    /// One of [ExitCode].
    public int exitCode() {
        return exitCode;
    }

    /// The message, the hint, and a warning if the request may have been applied.
    public String text() {
        return Terminal.sanitize("" + getMessage())
                + (details.hint.isEmpty() ? "" : "\n" + details.hint)
                + (details.mayHaveBeenApplied
                        ? "\nThe write may have been applied. Check before retrying."
                        : "");
    }

    /// One JSON object on one line.
    public String json() {
        return OutputJson.object()
                .put("code", details.code)
                .put("exit_code", exitCode)
                .put("message", getMessage())
                .put("member", details.member)
                .put("hint", details.hint)
                .put("may_have_happened", details.mayHaveBeenApplied)
                .toString();
    }
}
