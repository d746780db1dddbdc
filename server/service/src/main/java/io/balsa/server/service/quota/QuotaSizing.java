package io.balsa.server.service.quota;

import io.balsa.kv.store.model.Quota;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fits the quota to a member's disk.
public final class QuotaSizing {
    private static final Logger LOG = LoggerFactory.getLogger(QuotaSizing.class);

    private static final long DEFAULT_BYTES_MAX = 16L << 30;

    /// The default is a multiple of this, so that similar disks get the same quota, and it seldom
    /// changes.
    private static final long STEP_BYTES = 256L << 20;

    /// For the Raft log, the snapshots of the index, and the file that is being cleaned.
    private static final long OTHER_FILES_BYTES = 1L << 30;

    /// The revision files take up to this many times the logical size.
    private static final int SPACE_AMPLIFICATION = 2;

    private QuotaSizing() {}

    /// The quota of this member at startup. Warns if the disk cannot hold it.
    ///
    /// @param configured its `bytes` are 0 for the default
    /// @param capacityBytes the free space plus the size of the revision files
    public static Quota fit(Quota configured, long capacityBytes) {
        var bytes = bytes(configured, capacityBytes, Quota.NONE);
        if (bytes > fittingBytes(capacityBytes)) {
            LOG.warn(
                    "the quota may not be met: it needs up to {} MiB of disk space, but {} MiB are"
                            + " available. Puts are rejected when the disk is nearly full. Use a"
                            + " larger disk, or lower limits.store_bytes_max",
                    (SPACE_AMPLIFICATION * bytes + OTHER_FILES_BYTES) >> 20,
                    capacityBytes >> 20);
        }
        return new Quota(bytes, configured.indexBytes());
    }

    /// The limit on data and history. The default grows with the disk, but never falls below what
    /// the member has `replicated`: other files may fill the disk only for a while, and a disk that
    /// is nearly full stops puts anyway.
    static long bytes(Quota configured, long capacityBytes, Quota replicated) {
        if (configured.bytes() > 0) {
            return configured.bytes();
        }
        var fitting = fittingBytes(capacityBytes);
        var bytes = Math.max(fitting - fitting % STEP_BYTES, replicated.bytes());
        return Math.clamp(bytes, STEP_BYTES, DEFAULT_BYTES_MAX);
    }

    private static long fittingBytes(long capacityBytes) {
        return Math.max(0, capacityBytes - OTHER_FILES_BYTES) / SPACE_AMPLIFICATION;
    }
}
