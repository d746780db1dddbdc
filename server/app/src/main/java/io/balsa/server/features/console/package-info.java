/// The web console: a single page for inspecting and changing the cluster, built only on the public
/// APIs.
///
/// [io.balsa.server.features.console.ConsoleRoutes] serves it. The page is in this package's
/// resources; start with `main.js`.
@NullMarked
package io.balsa.server.features.console;

import org.jspecify.annotations.NullMarked;
