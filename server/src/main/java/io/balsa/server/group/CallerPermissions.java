package io.balsa.server.group;

import io.balsa.kv.store.Bytes;
import io.balsa.kv.store.Command;
import io.balsa.kv.store.KeyRange;
import io.balsa.kv.store.KvResult.Rejected;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.LazyResult;
import io.balsa.kv.store.Operation;
import io.balsa.kv.store.Problem;
import io.balsa.kv.store.RangeQuery;
import io.balsa.kv.store.auth.Authorization;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;

/// What a caller may do, as far as this member knows.
record CallerPermissions(KvStore store, Caller caller) {
    /// Is it certain that the caller may carry out a command? If not, the latest permissions must
    /// be asked, or the keys of a lease.
    boolean certainlyInclude(Command command) {
        var needsLease = new AtomicBoolean();
        Authorization.LeaseKeys unknown =
                (_, _) -> {
                    needsLease.set(true);
                    return null;
                };
        return objection(new Authorization(store.auth(), unknown), command) == null
                && !needsLease.get();
    }

    /// Why the caller may not carry out a command, or null.
    @Nullable Problem objection(Authorization authorization, Command command) {
        return objection(authorization, (all, _) -> all.problem(caller.command(command)));
    }

    /// Why the caller does not have a permission, or null.
    ///
    /// @param question what speaks against a user, or null
    @Nullable Problem objection(
            Authorization authorization,
            BiFunction<Authorization, @Nullable String, @Nullable Problem> question) {
        if (!authorization.state().isEnabled()) {
            return null;
        }
        return caller.problem() != null
                ? caller.problem()
                : question.apply(authorization, caller.user());
    }

    /// The same, as far as this member knows, for a question that is not about leases. Any thread
    /// may ask.
    @Nullable Problem objection(
            BiFunction<Authorization, @Nullable String, @Nullable Problem> question) {
        return objection(new Authorization(store.auth(), CallerPermissions::noKeys), question);
    }

    /// Why the caller may not read some keys, or null. Any thread may ask.
    @Nullable Problem readObjection(KeyRange keys) {
        return objection((all, user) -> all.problem(user, RangeQuery.of(keys)));
    }

    /// The same for a watch. It logs what it refuses.
    @Nullable Problem watchObjection(KeyRange keys) {
        var problem = readObjection(keys);
        if (problem != null) {
            AuditLog.call(caller, "watch " + keys, problem.message());
        }
        return problem;
    }

    private static @Nullable Bytes noKeys(long lease, Bytes from) {
        return null;
    }

    /// The same question, answered with a refusal if the caller may not read that.
    Function<KvStore, LazyResult> ifIncluded(
            Operation query, Function<KvStore, LazyResult> question) {
        return replica -> {
            var problem =
                    replica.auth().isEnabled()
                            ? objection(
                                    replica.authorization(),
                                    (all, user) -> all.problem(user, query))
                            : null;
            return problem == null
                    ? question.apply(replica)
                    : new Rejected(replica.revision(), problem);
        };
    }
}
