package io.balsa.kv.store.model;

import java.util.List;

/// The changes of one revision, in the order of the operations. Each key occurs once. The keys of a
/// deleted range are in key order.
public record RevisionChanges(long revision, List<KeyChange> list) {}
