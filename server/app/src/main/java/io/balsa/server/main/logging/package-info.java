/// The log format. Untrusted text cannot forge a log line.
///
/// Logback creates the converters and the encoder by their names in `logback.xml`.
@NullMarked
package io.balsa.server.main.logging;

import org.jspecify.annotations.NullMarked;
