/// The web console: a page that shows the cluster and changes it, with the public APIs alone.
///
/// [io.balsa.server.console.ConsoleRoutes] serves it. The page itself is among the resources of
/// this package; start with `main.js`.
@NullMarked
package io.balsa.server.console;

import org.jspecify.annotations.NullMarked;
