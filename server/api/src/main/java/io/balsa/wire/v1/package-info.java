/// Balsa's own API, generated from the files in `src/main/proto/balsa/v1`, which explain it. Start
/// with `KVServiceGrpc` and `AdminServiceGrpc`. `ErrorDetail` describes a failure.
///
/// This package is generated and therefore not null-marked: its getters never return null, and its
/// setters accept none.
package io.balsa.wire.v1;
