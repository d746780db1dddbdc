package io.balsa.server.service.member;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.server.service.auth.Passwords;

/// Limits that are not configurable. The simulator lowers them, so that a short run reaches them.
///
/// @param queuedLoginsMax how many passwords a client network may have waiting to be hashed
/// @param baseTimeoutNanos the request timeout is this plus two election timeouts, as in etcd
/// @param backupObjectBytes the size at which an object of the continuous backup is full
public record Tuning(
        Passwords.Cost passwordCost,
        int queuedLoginsMax,
        long baseTimeoutNanos,
        int backupObjectBytes) {
    /// The values of a real member.
    public static final Tuning DEFAULT =
            new Tuning(Passwords.Cost.DEFAULT, 1_000, SECONDS.toNanos(5), 4 << 20);

    public Tuning withPasswordCost(Passwords.Cost cost) {
        return new Tuning(cost, queuedLoginsMax, baseTimeoutNanos, backupObjectBytes);
    }

    public Tuning withQueuedLoginsMax(int max) {
        return new Tuning(passwordCost, max, baseTimeoutNanos, backupObjectBytes);
    }

    public Tuning withBaseTimeoutNanos(long nanos) {
        return new Tuning(passwordCost, queuedLoginsMax, nanos, backupObjectBytes);
    }

    public Tuning withBackupObjectBytes(int bytes) {
        return new Tuning(passwordCost, queuedLoginsMax, baseTimeoutNanos, bytes);
    }
}
