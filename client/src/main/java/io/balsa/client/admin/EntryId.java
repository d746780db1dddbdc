package io.balsa.client.admin;

/// Identifies an entry of the Raft log. Both numbers are 0 where there is no entry.
public record EntryId(long term, long index) {}
