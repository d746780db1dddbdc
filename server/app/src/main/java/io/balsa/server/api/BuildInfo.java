package io.balsa.server.api;

import static java.util.Objects.requireNonNullElse;

/// The build of Balsa that this process runs.
public final class BuildInfo {
    /// The release, or `development` for classes that are not in a jar.
    public static final String VERSION =
            requireNonNullElse(
                    BuildInfo.class.getPackage().getImplementationVersion(), "development");

    private BuildInfo() {}
}
