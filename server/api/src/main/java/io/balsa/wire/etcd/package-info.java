/// The etcd v3 API, generated from the files in `src/main/proto`, which explain it. Start with
/// `KVGrpc` and `RangeRequest`.
///
/// Only the names and numbers are etcd's, because its clients depend on them. This package is
/// generated and therefore not null-marked: its getters never return null, and its setters accept
/// none.
package io.balsa.wire.etcd;
