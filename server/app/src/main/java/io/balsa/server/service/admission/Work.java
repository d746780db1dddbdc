package io.balsa.server.service.admission;

/// The kinds of work. A principal has a separate budget for each, so one kind never waits for
/// another.
public enum Work {
    /// Health checks.
    PROBE(64, 4_096),

    /// Lease renewals, by the number of leases.
    RENEWAL(5_000, 1_000_000),

    /// Status, metrics and the files of the console.
    MONITORING(8, 4_096),

    /// Reads of a few single keys.
    READ(1_024, 65_536),

    /// Writes of a few single keys, by [#units].
    WRITE(1_024, 65_536),

    /// Reads and transactions over ranges or many keys. Each may take the apply thread for a
    /// fraction of a millisecond; what takes longer goes to the [Workers].
    RANGE(32, 8_192),

    /// Changes of the cluster and its users, and reads of them.
    ADMINISTRATION(64, 4_096),

    /// Calls that wait for long and hold nothing but their memory: streams, locks and logins. Their
    /// steps have budgets.
    WAITING(Integer.MAX_VALUE, 0);

    private static final int UNIT_BYTES = 8 << 10;

    /// A decoded operation or compare takes much more memory than its bytes on the wire.
    private static final int UNIT_PARTS = 32;

    private final int unitsMax;
    private final int waitingUnitsMax;

    Work(int unitsMax, int waitingUnitsMax) {
        this.waitingUnitsMax = waitingUnitsMax;
        this.unitsMax = unitsMax;
    }

    /// How much of it one principal may have in progress at one member.
    int unitsMax() {
        return unitsMax;
    }

    /// How much more may wait for its turn.
    int waitingUnitsMax() {
        return waitingUnitsMax;
    }

    /// The units of a write with so many bytes.
    public static int units(int bytes) {
        return 1 + bytes / UNIT_BYTES;
    }

    /// The units of a [#RANGE] request with so many bytes to write, and so many operations and
    /// compares.
    public static int rangeUnits(int bytes, long parts) {
        return 1
                + bytes / (UNIT_BYTES * WRITE.unitsMax / RANGE.unitsMax)
                + (int) (parts / UNIT_PARTS);
    }
}
