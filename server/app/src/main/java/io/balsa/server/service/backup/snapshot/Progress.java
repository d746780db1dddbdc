package io.balsa.server.service.backup.snapshot;

/// Is told how far the work on a snapshot is. That happens very often, so it must be cheap.
@FunctionalInterface
public interface Progress {
    Progress IGNORED = (_, _) -> {};

    /// The work has come so far.
    ///
    /// @param step what is being done, such as `checking`
    /// @param part how much of this step is done, from 0 to 1
    void report(String step, double part);
}
