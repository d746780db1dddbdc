package io.balsa.server.kernel.request.admission;

/// The classes of work. A principal has a separate budget for each, so one class never waits for
/// another.
public enum WorkClass {
    /// Health checks.
    PROBE(64, 4_096),

    /// Lease renewals, by the number of leases.
    RENEWAL(5_000, 1_000_000),

    /// Status, metrics and the console's static files.
    MONITORING(8, 4_096),

    /// Reads of a few single keys.
    READ(1_024, 65_536),

    /// Writes of a few single keys, by [#units].
    WRITE(1_024, 65_536),

    /// Reads and transactions over ranges or many keys. Each may occupy the apply thread for a
    /// fraction of a millisecond; longer work goes to the [Workers].
    RANGE(32, 8_192),

    /// Reads and changes of the membership and the users.
    ADMINISTRATION(64, 4_096),

    /// Long-lived calls that hold nothing but memory: streams, locks and logins. Their individual
    /// steps are budgeted.
    WAITING(Integer.MAX_VALUE, 0);

    private static final int UNIT_BYTES = 8 << 10;

    /// A decoded operation or compare takes much more memory than its bytes on the wire.
    private static final int UNIT_PARTS = 32;

    private final int unitsMax;
    private final int waitingUnitsMax;

    WorkClass(int unitsMax, int waitingUnitsMax) {
        this.waitingUnitsMax = waitingUnitsMax;
        this.unitsMax = unitsMax;
    }

    /// How many units one principal may have in flight on one member.
    int unitsMax() {
        return unitsMax;
    }

    /// How many more units may be queued.
    int waitingUnitsMax() {
        return waitingUnitsMax;
    }

    /// The units of a write of the given size.
    public static int units(int bytes) {
        return 1 + bytes / UNIT_BYTES;
    }

    /// The units of a [#RANGE] request that writes `bytes` and has `parts` operations and compares.
    public static int rangeUnits(int bytes, long parts) {
        return 1
                + bytes / (UNIT_BYTES * WRITE.unitsMax / RANGE.unitsMax)
                + (int) (parts / UNIT_PARTS);
    }
}
