package io.balsa.server.service.memory;

import io.balsa.raft.transport.RateLimitedLog;
import io.balsa.server.service.memory.Classification.Reserve;

import org.slf4j.LoggerFactory;

import java.util.concurrent.atomic.AtomicLong;

/// The memory of all clients of one member: one total, which is charged before memory is allocated.
/// Thread-safe.
///
/// Owners share the total, and each [Account] in it, by the rule of [FairShare]. The connections of
/// an owner share its part by the same rule. Untrusted owners cost an attacker nothing to create,
/// so together they count as one, which gets at most a quarter, and none of them gets more than
/// half of that.
///
/// Lease renewals have a total of their own, so that no other work can make a lease expire.
public final class Ledger {
    /// The memory of an idle connection, and of the allowance that it has to itself.
    private static final int CONNECTION_BYTES = 12 << 10;

    /// What TLS adds to that: an engine, a session and the client's certificate, or a handshake.
    private static final int TLS_BYTES = 12 << 10;

    // In addition to the memory for ordinary work.
    private static final int DECODED_PERCENT = 36;
    private static final int RENEWALS_PERCENT = 14;

    private final Pool ordinary;
    private final Pool decoded;
    private final Pool renewals;
    private final AtomicLong connectionBytes = new AtomicLong();
    private final RateLimitedLog refusals =
            RateLimitedLog.everyMinute(LoggerFactory.getLogger(Ledger.class));

    /// @param bytesMax for ordinary work; lease renewals and [Account#DECODED] get half as much
    ///   again
    public Ledger(long bytesMax) {
        this.ordinary = new Pool(bytesMax);
        this.decoded = new Pool(bytesMax / 100 * DECODED_PERCENT);
        this.renewals = new Pool(bytesMax / 100 * RENEWALS_PERCENT);
    }

    /// The ledger that fits [HeapPart#CLIENTS].
    public static Ledger ofHeap(long heapBytes) {
        var total = HeapPart.CLIENTS.bytes(heapBytes);
        return new Ledger(total / (100 + DECODED_PERCENT + RENEWALS_PERCENT) * 100);
    }

    /// A further connection of an owner. It needs no closing.
    public Payer newPayer(Classification call) {
        return call.reserve() == Reserve.RENEWAL
                ? new Payer(call, renewals, renewals)
                : new Payer(call, ordinary, decoded);
    }

    /// The total in bytes, including that of lease renewals.
    public long bytesMax() {
        return ordinary.bytesMax() + decoded.bytesMax() + renewals.bytesMax();
    }

    /// The most that one request is charged in [Account#DECODED]. One that takes more is decoded
    /// alone, in the room of [HeapPart#RUNTIME].
    public long decodedBytesMax() {
        return decoded.bytesMax() / 2;
    }

    /// The bytes that all clients hold in an account.
    public long used(Account account) {
        return ordinary.used(account) + decoded.used(account) + renewals.used(account);
    }

    /// How often a client could not get memory from an account at once.
    public long shortages(Account account) {
        return ordinary.shortages(account)
                + decoded.shortages(account)
                + renewals.shortages(account);
    }

    /// The memory of one connection.
    public static int connectionBytes(boolean hasTls) {
        return CONNECTION_BYTES + (hasTls ? TLS_BYTES : 0);
    }

    /// Charges for a connection that has opened, or has closed if `change` is negative.
    public void addConnectionBytes(int change) {
        connectionBytes.addAndGet(change);
    }

    /// The bytes that open connections hold of [HeapPart#CONNECTIONS].
    public long connectionBytes() {
        return connectionBytes.get();
    }

    /// Logs a refusal, and returns the beginning of its error message.
    ///
    /// @param what a plural, such as "the watches"
    public String exceededBy(String what) {
        var limit =
                "its share of the member's memory for clients (%d MiB, which grows with the heap)"
                        .formatted(bytesMax() >> 20);
        refusals.warn(what, "refused a request: %s of a client exceed %s".formatted(what, limit));
        return "%s of this client exceed %s".formatted(what, limit);
    }
}
