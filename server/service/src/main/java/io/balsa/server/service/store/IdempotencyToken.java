package io.balsa.server.service.store;

import io.balsa.kv.store.model.SessionSerial;

/// Identifies a write within a client session, so that it is applied exactly once however often it
/// is retried.
///
/// @param isFirstAttempt whether the client has never sent it before. This is not part of the
///   command
public record IdempotencyToken(SessionSerial serial, boolean isFirstAttempt) {}
