package io.balsa.raft.testkit.world;

/// Random faults of single reads. The data on the disk stays intact.
///
/// @param errorRate the share of reads that fail, from 0 to 1
/// @param flipRate the share of reads with a flipped bit, from 0 to 1
public record ReadFaults(double errorRate, double flipRate) {
    /// Every read succeeds.
    public static final ReadFaults NONE = new ReadFaults(0, 0);

    public ReadFaults {
        if (!(errorRate >= 0 && errorRate <= 1 && flipRate >= 0 && flipRate <= 1)) {
            throw new IllegalArgumentException(
                    "the error rate %s and the flip rate %s must be between 0 and 1"
                            .formatted(errorRate, flipRate));
        }
    }
}
