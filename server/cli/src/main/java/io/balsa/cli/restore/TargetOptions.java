package io.balsa.cli.restore;

import io.balsa.cli.terminal.CommandLineFailure;
import io.balsa.cli.terminal.PointInTime;
import io.balsa.server.kernel.restore.RestoreTarget;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

/// The options that choose a state of a backup.
public final class TargetOptions {
    @Option(
            names = "--time",
            paramLabel = "TIME",
            converter = PointInTime.Converter.class,
            description = {
                "The state at a time such as 2026-12-20T18:00:00Z or '2026-12-20"
                        + " 19:00' (local),",
                "or at an age such as 10m. Default: the latest state."
            })
    private @Nullable PointInTime time;

    @Option(names = "--revision", paramLabel = "N", description = "The state at this revision.")
    private @Nullable Long revision;

    public RestoreTarget target() {
        if (time != null && revision != null) {
            throw CommandLineFailure.usage("use either --time or --revision");
        }
        if (time instanceof PointInTime.Time(var instant)) {
            return new RestoreTarget.Time(instant);
        } else if (time != null) {
            throw CommandLineFailure.usage("--time needs a unit, as in 10m; or use --revision");
        }
        return revision == null ? new RestoreTarget.Latest() : new RestoreTarget.Revision(revision);
    }
}
