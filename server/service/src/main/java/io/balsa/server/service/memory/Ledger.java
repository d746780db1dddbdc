package io.balsa.server.service.memory;

import io.balsa.raft.transport.RateLimitedLog;
import io.balsa.server.service.memory.Classification.Reserve;

import org.slf4j.LoggerFactory;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/// The memory of all clients of one member: one total, which is charged before memory is allocated.
/// Thread-safe.
///
/// Owners share the total, and each [Account] in it, by the rule of [Pool]. The connections of an
/// owner share its part by the same rule. Untrusted owners cost an attacker nothing to create, so
/// together they count as one, which gets at most a quarter.
///
/// Lease renewals have a total of their own, so that no other work can make a lease expire.
public final class Ledger {
    /// The memory of an idle connection, and of the allowance that it has to itself.
    public static final int CONNECTION_BYTES = 12 << 10;

    private static final int RENEWALS_DIVISOR = 8;

    private final Pool ordinary;
    private final Pool renewals;
    private final AtomicInteger connections = new AtomicInteger();
    private final RateLimitedLog refusals =
            RateLimitedLog.everyMinute(LoggerFactory.getLogger(Ledger.class));

    private record Owner(Object owner, boolean isTrusted) {}

    private record Connection(Owner owner, Object connection) {}

    /// @param bytesMax for ordinary work; lease renewals get an eighth of that in addition
    public Ledger(long bytesMax) {
        this.ordinary = new Pool(bytesMax);
        this.renewals = new Pool(bytesMax / RENEWALS_DIVISOR);
    }

    /// The ledger that fits [HeapPart#CLIENTS].
    public static Ledger ofHeap(long heapBytes) {
        var total = HeapPart.CLIENTS.bytes(heapBytes);
        return new Ledger(total / (RENEWALS_DIVISOR + 1) * RENEWALS_DIVISOR);
    }

    /// The budget of a call.
    ///
    /// @param connection equal objects are one connection
    public MemoryBudget budget(Account account, Classification call, Object connection) {
        var owner = new Owner(call.owner(), call.isTrusted());
        var own = new Connection(owner, connection);
        return new MemoryBudget(
                call.reserve() == Reserve.RENEWAL ? renewals : ordinary,
                account,
                call.isTrusted() ? List.of(owner, own) : List.of(Pool.UNTRUSTED, owner, own));
    }

    /// The total in bytes, including that of lease renewals.
    public long bytesMax() {
        return ordinary.bytesMax() + renewals.bytesMax();
    }

    /// The bytes that all clients hold in an account.
    public long used(Account account) {
        return ordinary.used(account) + renewals.used(account);
    }

    /// How often a client could not get memory from an account at once.
    public long shortages(Account account) {
        return ordinary.shortages(account) + renewals.shortages(account);
    }

    /// Counts connections that have opened, or closed if `change` is negative.
    public void addConnections(int change) {
        connections.addAndGet(change);
    }

    /// The bytes that open connections hold of [HeapPart#CONNECTIONS].
    public long connectionBytes() {
        return (long) connections.get() * CONNECTION_BYTES;
    }

    /// Logs a refusal, and returns the beginning of its error message.
    ///
    /// @param what a plural, such as "the watches"
    public String exceededBy(String what) {
        var limit =
                "its share of the member's memory for clients (%d MiB, which grows with the heap)"
                        .formatted(bytesMax() >> 20);
        refusals.warn(what, "refused a client, because %s exceed %s".formatted(what, limit));
        return "%s of this client exceed %s".formatted(what, limit);
    }

    /// The number of owners and connections that hold something.
    int holders() {
        return ordinary.holders() + renewals.holders();
    }
}
