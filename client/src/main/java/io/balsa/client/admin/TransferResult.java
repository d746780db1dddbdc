package io.balsa.client.admin;

import java.util.Optional;

/// The leader after a transfer, as the member that responded knows it.
///
/// @param leader empty if that member knows no leader at the moment
public record TransferResult(Optional<MemberAddress> leader, long term) {}
