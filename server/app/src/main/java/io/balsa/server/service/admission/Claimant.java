package io.balsa.server.service.admission;

/// Who waits in a [FairQueue].
///
/// @param owner whose budget is charged; equal objects are the same principal
/// @param connection the owner's connections take turns, too
public record Claimant(Object owner, Object connection, Cancellation cancellation) {}
