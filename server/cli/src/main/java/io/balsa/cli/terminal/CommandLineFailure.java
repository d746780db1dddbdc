package io.balsa.cli.terminal;

import org.jspecify.annotations.Nullable;

/// Fails a command with an exit code and an actionable message. [#json] is the machine-readable
/// form.
public final class CommandLineFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int exitCode;
    private final transient Story story;

    /// The details of a failure.
    ///
    /// @param code a machine-readable error code
    /// @param member the contacted member, `host:port`; null if the failure is not about one
    /// @param hint what to do; empty if the message says it
    /// @param mayHaveHappened whether the request may have been applied, or may still be
    public record Story(
            String code, @Nullable String member, String remedy, boolean mayHaveHappened) {
        Story(String code) {
            this(code, null, "", false);
        }
    }

    private CommandLineFailure(
            int exitCode, String message, Story story, @Nullable Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
        this.story = story;
    }

    /// A failure with an exit code of [ExitCode].
    public static CommandLineFailure of(
            int exitCode, String message, Story story, @Nullable Throwable cause) {
        return new CommandLineFailure(exitCode, message, story, cause);
    }

    /// The request was not applied.
    public static CommandLineFailure failed(String message) {
        return new CommandLineFailure(ExitCode.FAILED, message, new Story("failed"), null);
    }

    /// The request was not applied, because of `cause`.
    public static CommandLineFailure failed(String message, Throwable cause) {
        return new CommandLineFailure(ExitCode.FAILED, message, new Story("failed"), cause);
    }

    /// There is no such key.
    public static CommandLineFailure notFound(String message) {
        return new CommandLineFailure(ExitCode.FAILED, message, new Story("not_found"), null);
    }

    /// The command line is invalid.
    public static CommandLineFailure usage(String message) {
        return new CommandLineFailure(ExitCode.USAGE, message, new Story("usage"), null);
    }

    /// No member could be reached.
    public static CommandLineFailure unreachable(String message) {
        return new CommandLineFailure(
                ExitCode.UNREACHABLE, message, new Story("unreachable"), null);
    }

    /// Nothing was changed, and a retry may succeed.
    public static CommandLineFailure notNow(String message) {
        return new CommandLineFailure(ExitCode.NOT_NOW, message, new Story("unavailable"), null);
    }

    /// This failure with a hint on what to do.
    public CommandLineFailure remedy(String remedy) {
        var told = new Story(story.code, story.member, remedy, story.mayHaveHappened);
        return new CommandLineFailure(exitCode, "" + getMessage(), told, getCause());
    }

    /// This failure with the member that it concerns.
    public CommandLineFailure at(String member) {
        var told = new Story(story.code, member, story.remedy, story.mayHaveHappened);
        return new CommandLineFailure(exitCode, "" + getMessage(), told, getCause());
    }

    /// One of [ExitCode].
    public int exitCode() {
        return exitCode;
    }

    /// The message, the hint, and a warning if the request may have been applied.
    public String text() {
        return Terminal.harmless("" + getMessage())
                + (story.remedy.isEmpty() ? "" : "\n" + story.remedy)
                + (story.mayHaveHappened
                        ? "\nThe write may have been applied. Check before retrying."
                        : "");
    }

    /// One JSON object on one line.
    public String json() {
        return Json.object()
                .put("code", story.code)
                .put("exit_code", exitCode)
                .put("message", getMessage())
                .put("member", story.member)
                .put("hint", story.remedy)
                .put("may_have_happened", story.mayHaveHappened)
                .toString();
    }
}
