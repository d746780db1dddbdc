package io.balsa.server.service.backup.snapshot;

/// Receives the progress of work on a snapshot. It is called very often, so it must be cheap.
@FunctionalInterface
public interface Progress {
    Progress IGNORED = (_, _) -> {};

    /// Reports progress.
    ///
    /// @param step the current step, such as `checking`
    /// @param part the completed fraction of this step, from 0 to 1
    void report(String step, double part);
}
