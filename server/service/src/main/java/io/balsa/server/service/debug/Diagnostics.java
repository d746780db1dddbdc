package io.balsa.server.service.debug;

import org.jspecify.annotations.Nullable;

import java.util.Map;

/// Describes a running member in files, without its secrets and stored values.
@FunctionalInterface
public interface Diagnostics {
    /// For a member that does not own its process.
    Diagnostics NONE = _ -> Map.of();

    /// The files by name. May block.
    ///
    /// @param profilePeriod blocks for as long as the profile should run; null for no profile
    Map<String, byte[]> collect(@Nullable Runnable profilePeriod);
}
