package io.balsa.cli.snapshot;

import io.balsa.cli.terminal.ProgressBar;
import io.balsa.server.service.backup.snapshot.Progress;

import java.nio.file.Path;
import java.util.OptionalDouble;

/// Publishes the progress of a file operation to the thread that displays it.
public final class FileProgress implements Progress {
    private final Path file;
    private volatile String step = "opening";
    private volatile double part;

    public FileProgress(Path file) {
        this.file = file;
    }

    @Override
    public void report(String step, double part) {
        this.step = step;
        this.part = part;
    }

    public ProgressBar.Step step() {
        return new ProgressBar.Step(step + " " + file.getFileName(), OptionalDouble.of(part));
    }
}
