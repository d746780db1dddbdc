/// `balsa debug`: collects diagnostics from all members into one archive.
///
/// [DebugCommand] finds the members and writes the archive. A [DebugCommand.MemberProbe] calls one
/// member.
@NullMarked
package io.balsa.cli.debug;

import org.jspecify.annotations.NullMarked;
