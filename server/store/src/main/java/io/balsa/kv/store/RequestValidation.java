package io.balsa.kv.store;

import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.CommandRules;
import io.balsa.kv.store.model.KvLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.SessionSerial;

import org.jspecify.annotations.Nullable;

import java.util.Optional;

/// Validates commands and queries up front. An invalid command never enters the log.
///
/// Errors that depend on the state ([Problem#KEY_NOT_FOUND], revisions, sessions) are detected at
/// apply time and returned as [KvResult.Rejected].
public record RequestValidation(KvLimits limits) {
    public static final RequestValidation DEFAULT = new RequestValidation(KvLimits.DEFAULT);

    /// Why a command or its session is invalid, if it is.
    public Optional<Problem> problem(Operation command, @Nullable SessionSerial sessionSerial) {
        var problem = CommandRules.problem(command, limits.operationsMax());
        if (problem == null && sessionSerial != null) {
            problem = CommandRules.problem(sessionSerial);
        }
        if (problem == null
                && CommandFormat.size(command, sessionSerial) > limits.requestBytesMax()) {
            problem = Problem.REQUEST_TOO_LARGE;
        }
        return Optional.ofNullable(problem);
    }

    /// Why a query or read-only transaction is invalid, if it is. As in etcd, only the size of a
    /// message limits its size.
    public Optional<Problem> problem(Operation query) {
        return Optional.ofNullable(CommandRules.problem(query, limits.operationsMax()));
    }
}
