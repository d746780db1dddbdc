package io.balsa.raft.data;

import java.util.List;

/// The result of verifying one log segment.
///
/// @param entries the number of intact entries in it, including those that were truncated later
/// @param firstIndex the lowest index of these entries; 0 if there are none
/// @param lastIndex the highest index of these entries; 0 if there are none
/// @param corruption each corrupt region, with the entries around it. The scan stops at a corrupt
///   header, at the end of a truncated file, or after a hundred corrupt regions
public record SegmentReport(
        String file, long entries, long firstIndex, long lastIndex, List<String> corruption) {}
