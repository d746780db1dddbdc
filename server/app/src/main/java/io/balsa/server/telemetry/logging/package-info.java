/// The format of log lines. Text from outside cannot forge one.
///
/// Logback creates the converters and the encoder by their names in `logback.xml`.
@NullMarked
package io.balsa.server.telemetry.logging;

import org.jspecify.annotations.NullMarked;
