/// `balsa debug`: collects diagnostics from all members into one archive.
///
/// [DebugCommand] finds the members and writes the archive. A [MemberProbe] calls one member.
@NullMarked
package io.balsa.cli.debug;

import org.jspecify.annotations.NullMarked;
