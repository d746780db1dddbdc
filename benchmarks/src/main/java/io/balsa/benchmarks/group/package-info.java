/// Compares Raft implementations under load.
///
/// Start with [io.balsa.benchmarks.group.LibraryComparison]. It runs each
/// [io.balsa.benchmarks.group.contender.Contender] in a separate process, in alternating rounds.
@NullMarked
package io.balsa.benchmarks.group;

import org.jspecify.annotations.NullMarked;
