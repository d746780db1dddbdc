package io.balsa.server.service.memory;

import io.balsa.server.service.memory.Classification.Reserve;

import java.util.List;

/// The memory of all clients of one member: one total, which is charged before memory is allocated.
/// Thread-safe.
///
/// Owners share the total, and each [Account] in it, by the rule of [Pool]. The connections of an
/// owner share its part by the same rule. Untrusted owners cost an attacker nothing to create, so
/// together they count as one, which gets at most a quarter.
///
/// Lease renewals have a total of their own, so that no other work can make a lease expire.
public final class Ledger {
    private static final int HEAP_PERCENT = 28;
    private static final int RENEWALS_DIVISOR = 5;

    private final Pool ordinary;
    private final Pool renewals;

    private record Owner(Object owner, boolean isTrusted) {}

    private record Connection(Owner owner, Object connection) {}

    /// @param bytesMax for ordinary work; lease renewals get a fifth of that in addition
    public Ledger(long bytesMax) {
        this.ordinary = new Pool(bytesMax);
        this.renewals = new Pool(bytesMax / RENEWALS_DIVISOR);
    }

    /// A ledger of about a third of a heap.
    public static Ledger ofHeap(long heapBytes) {
        return new Ledger(heapBytes / 100 * HEAP_PERCENT);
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

    /// The beginning of an error message.
    ///
    /// @param what a plural, such as "the watches"
    public String exceededBy(String what) {
        return ("%s of this client exceed its share of the member's memory for clients (%d MiB,"
                        + " which grows with the heap)")
                .formatted(what, bytesMax() >> 20);
    }

    /// The number of owners and connections that hold something.
    int holders() {
        return ordinary.holders() + renewals.holders();
    }
}
