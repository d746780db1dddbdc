package io.balsa.server.kernel.runtime.memory;

import io.balsa.base.text.RateLimitedLog;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification.Reserve;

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

    /// What memory is used for. The accounts draw on one total, and only responses may take all of
    /// it. So calls that stay open leave room for requests, and requests for their responses.
    public enum Account {
        /// Requests that have arrived, completely or partly, and have no response yet.
        REQUESTS(2),

        /// What requests take in addition once they are decoded. This account has a total of its
        /// own, because requests wait for it while they hold their bytes.
        DECODED(1),

        /// What has arrived of requests that wait for their memory, or for their service.
        INPUT(3),

        /// What connections hold for no request: incomplete frames, and headers and
        /// acknowledgements that clients have not read.
        BUFFERS(4),

        /// Calls that stay open, such as streams and lock waits.
        STREAMS(2),

        /// Watches, with their keys.
        WATCHES(3),

        /// Responses that clients have not read yet.
        RESPONSES(1);

        private final int divisor;

        Account(int divisor) {
            this.divisor = divisor;
        }

        long bytesMax(long totalBytes) {
            return totalBytes / divisor;
        }
    }

    /// Whose budgets a request uses, and which.
    ///
    /// @param owner equal owners are one principal
    /// @param isTrusted false for an unauthenticated client while authentication is enabled. All of
    ///   those together get a quarter of each budget
    public record Classification(Object owner, boolean isTrusted, Reserve reserve) {
        /// The kinds of work that have budgets of their own.
        public enum Reserve {
            /// Ordinary work.
            NONE,

            /// Lease keep-alives.
            RENEWAL
        }
    }
}
