package io.balsa.raft.testkit.world;

/// How long the work of a process takes.
///
/// @param run the time from waking a lane until it has run
/// @param diskRun the same for a lane that writes to disk
public record ProcessingDelays(Delay run, Delay diskRun) {}
