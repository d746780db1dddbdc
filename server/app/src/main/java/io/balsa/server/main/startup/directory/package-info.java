/// Changes that the configuration requests in a data directory, before its member starts.
///
/// Start with [LogLocation].
@NullMarked
package io.balsa.server.main.startup.directory;

import org.jspecify.annotations.NullMarked;
