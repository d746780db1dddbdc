package io.balsa.client.admin;

import java.util.Optional;

/// The former leader's view of the cluster after it has stepped down.
///
/// @param leader empty if it does not know its successor yet
public record TransferResult(Optional<MemberAddress> leader, long term) {}
