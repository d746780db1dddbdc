package io.balsa.kv.store.command;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.command.Command.ChangeAuth;
import io.balsa.kv.store.command.Command.CheckpointLeases;
import io.balsa.kv.store.command.Command.Compact;
import io.balsa.kv.store.command.Command.Execute;
import io.balsa.kv.store.command.Command.GrantLease;
import io.balsa.kv.store.command.Command.OnBehalfOf;
import io.balsa.kv.store.command.Command.RaiseVersion;
import io.balsa.kv.store.command.Command.RejectPuts;
import io.balsa.kv.store.command.Command.RenewLeases;
import io.balsa.kv.store.command.Command.RevokeLease;
import io.balsa.kv.store.command.Command.SetQuota;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// Decides whether a principal may do something, for every API. Each check returns the reason for
/// the refusal, or null if the principal is permitted.
///
/// @param leases the keys of the leases, at the same revision as `state`
public record Authorization(AuthState state, LeaseKeys leases) {

    /// Finds keys of leases.
    @FunctionalInterface
    public interface LeaseKeys {
        /// The first key of a lease from a key on, or null.
        @Nullable Bytes next(long lease, Bytes from);
    }

    /// Checks as if no lease had keys. Thread-safe. What it refuses is refused with the keys, too;
    /// what it permits for a lease must be checked again by the store.
    public static Authorization ignoringLeases(AuthState state) {
        return new Authorization(state, (_, _) -> null);
    }

    /// May the principal have a command applied?
    public @Nullable Problem check(Principal principal, Command command) {
        return switch (command) {
            case Execute(var operation, _, _) -> check(principal, operation);
            case Compact _, ChangeAuth _, RejectPuts _ -> checkRoot(principal);
            case GrantLease _ -> checkUser(principal);
            case RevokeLease(var id) -> checkLeaseChange(principal, id);
            // Only members propose these. Each renewal was authorized before it was batched.
            case RenewLeases _, CheckpointLeases _, SetQuota _, RaiseVersion _ -> null;
            case OnBehalfOf _ -> Problem.MALFORMED_COMMAND;
        };
    }

    /// May the principal execute an operation, whichever branches it takes?
    public @Nullable Problem check(Principal principal, Operation operation) {
        return unless(principal, user -> permits(user, operation));
    }

    /// May the principal read or watch all of these keys?
    public @Nullable Problem checkRead(Principal principal, KeyRange keys) {
        return unless(principal, user -> state.mayRead(user, keys));
    }

    /// May the principal revoke or renew a lease? That needs write access to all of its keys.
    public @Nullable Problem checkLeaseChange(Principal principal, long lease) {
        return unless(principal, user -> state.mayWriteAll(user, keys(lease)));
    }

    /// May the principal list the keys of a lease?
    public @Nullable Problem checkLeaseKeys(Principal principal, long lease) {
        return unless(principal, user -> state.mayReadAll(user, keys(lease)));
    }

    /// May the principal do what every user may?
    public @Nullable Problem checkUser(Principal principal) {
        return unless(principal, _ -> true);
    }

    /// May the principal do what needs the role `root`?
    public @Nullable Problem checkRoot(Principal principal) {
        return unless(principal, _ -> false);
    }

    /// Refuses a principal while authentication is enabled, unless it is a user who has the role
    /// `root` or for whose name `isPermitted` holds.
    public @Nullable Problem unless(Principal principal, Predicate<String> isPermitted) {
        if (!state.isEnabled()) {
            return null;
        }
        return switch (principal) {
            case Principal.Cluster _ -> null;
            case Principal.Anonymous _ -> Problem.USER_EMPTY;
            case Principal.User user when !state.isCurrent(user) -> Problem.INVALID_AUTH_TOKEN;
            case Principal.User(var name, _) ->
                    state.isRoot(name)
                                    || (state.users().containsKey(name) && isPermitted.test(name))
                            ? null
                            : Problem.PERMISSION_DENIED;
        };
    }

    private Function<Bytes, @Nullable Bytes> keys(long lease) {
        return from -> leases.next(lease, from);
    }

    private boolean permits(String user, Operation operation) {
        return switch (operation) {
            case RangeQuery query -> state.mayRead(user, query.keys());
            case DeleteRange(var keys, var previous) ->
                    state.mayWrite(user, keys) && (!previous || state.mayRead(user, keys));
            case Put put -> permits(user, put);
            case Txn(var compares, var success, var failure) ->
                    compares.stream().allMatch(each -> state.mayRead(user, each.keys()))
                            && permitsAll(user, success)
                            && permitsAll(user, failure);
        };
    }

    private boolean permitsAll(String user, List<Operation> branch) {
        return branch.stream().allMatch(each -> permits(user, each));
    }

    /// A key that joins a lease ends with it. So nobody may add his own to the lease of others:
    /// they could not end it any more.
    private boolean permits(String user, Put put) {
        var key = KeyRange.of(put.key());
        var lease = put.lease();
        return state.mayWrite(user, key)
                && (!put.previous() || state.mayRead(user, key))
                && (lease == null || lease == 0 || state.mayWriteAll(user, keys(lease)));
    }
}
