package io.balsa.server.service.store;

import io.balsa.kv.store.model.SessionSerial;

/// How a client has numbered a write, so that it is applied once however often it is sent.
///
/// @param isFirstAttempt has the client never sent it before? That is not part of the command
public record WriteNumber(SessionSerial serial, boolean isFirstAttempt) {}
