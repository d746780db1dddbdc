package io.balsa.kv.store;

import io.balsa.kv.store.model.KvLimits;

/// Why a request is too large, and by how much.
///
/// @param part which part of the request is too large
/// @param bytesMax the limit in [KvLimits]
public record SizeViolation(Part part, long bytes, long bytesMax) {
    /// A part of a request with a size limit.
    public enum Part {
        KEY,
        VALUE,
        REQUEST
    }
}
