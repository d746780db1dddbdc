package io.balsa.server.service.admission;

/// Identifies the sender of a request to a [FairQueue].
///
/// @param owner whose budget is charged; equal objects are the same principal
/// @param connection an owner's connections are also served round-robin
public record Requester(Object owner, Object connection, Cancellation cancellation) {}
