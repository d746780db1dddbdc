/// Changes that the configuration requests in a data directory, before its member starts.
///
/// Start with [LogLocation].
@NullMarked
package io.balsa.server.startup.directory;

import org.jspecify.annotations.NullMarked;
