package io.balsa.kv.store.command;

import io.balsa.kv.store.auth.AuthChange;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.SessionSerial;
import io.balsa.kv.store.model.WorkLimits;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A command in the log, which every member carries out.
public sealed interface Command {
    /// Carries out an operation that may write.
    ///
    /// @param sessionSerial makes it safe to send the command again; null without that
    /// @param limits the largest cost
    record Execute(Operation operation, @Nullable SessionSerial sessionSerial, WorkLimits limits)
            implements Command {}

    /// Makes `revision` the first one that can be read and whose changes are known.
    record Compact(long revision) implements Command {}

    /// Sets the quota of the store: see `KvStore.isFull`.
    ///
    /// @param bytes 0 for none
    record SetQuota(long bytes) implements Command {}

    /// Makes the store refuse puts until this is taken back, as if it were full. Needs version 1 of
    /// the group: see [RaiseVersion].
    record RejectPuts(boolean isRejecting) implements Command {}

    /// From now on, the group uses commands and snapshots of this version (`KvStore.VERSION`). The
    /// leader proposes it when all members understand the version. There is no way back.
    record RaiseVersion(int version) implements Command {}

    /// Creates a lease.
    record GrantLease(long id, long ttlMillis) implements Command {}

    /// Ends a lease and deletes its keys, which is one revision. Of very many keys, only the first
    /// ones are deleted, and the command must be repeated: see `KvStore.REVOKE_KEYS_MAX` and
    /// `Lease.REVOKE_BYTES_MAX`.
    record RevokeLease(long id) implements Command {}

    /// Gives leases their full time again.
    record RenewLeases(List<Long> ids) implements Command {
        public RenewLeases {
            ids = List.copyOf(ids);
        }
    }

    /// Records how much time is left of leases, as the leader's clock says. A lease without any
    /// time is revoked, also one that has ended before and still has keys.
    record CheckpointLeases(List<Remaining> leases) implements Command {
        public CheckpointLeases {
            leases = List.copyOf(leases);
        }
    }

    /// Changes users and roles.
    record ChangeAuth(AuthChange change) implements Command {}

    /// A command on behalf of a principal, whose permission every member checks when it applies the
    /// command. A command without this wrapper is anonymous.
    ///
    /// @param command any other
    record OnBehalfOf(Principal principal, Command command) implements Command {}

    /// The remaining time of a lease.
    ///
    /// @param renewals of the lease at that time: if it was renewed since, this is outdated, and
    ///   changes nothing
    record Remaining(long id, long renewals, long millis) {}
}
