package io.balsa.kv.store;

import io.balsa.kv.store.RequestValidation.SizeViolation.Part;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.CommandRules;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvLimits;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.model.SessionSerial;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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
        if (problem == null && sizeViolation(command, sessionSerial).isPresent()) {
            problem = Problem.REQUEST_TOO_LARGE;
        }
        return Optional.ofNullable(problem);
    }

    /// Why a query or read-only transaction is invalid, if it is.
    public Optional<Problem> problem(Operation query) {
        var problem = CommandRules.problem(query, limits.operationsMax());
        if (problem == null && sizeViolation(query).isPresent()) {
            problem = Problem.REQUEST_TOO_LARGE;
        }
        return Optional.ofNullable(problem);
    }

    /// Why a command is too large, if it is.
    public Optional<SizeViolation> sizeViolation(
            Operation command, @Nullable SessionSerial sessionSerial) {
        return sizeViolation(command)
                .or(() ->
                        over(
                                Part.REQUEST,
                                CommandFormat.size(command, sessionSerial),
                                limits.requestBytesMax()));
    }

    /// Why a query is too large, if it is.
    public Optional<SizeViolation> sizeViolation(Operation operation) {
        return switch (operation) {
            case Put(var key, var value, _, _) ->
                    key(key).or(() -> value == null ? Optional.empty() : value(value));
            case DeleteRange(var keys, _) -> keys(keys);
            case RangeQuery query -> keys(query.keys());
            case Txn(var compares, var success, var failure) ->
                    first(compares, compare -> keys(compare.keys()))
                            .or(() -> first(success, this::sizeViolation))
                            .or(() -> first(failure, this::sizeViolation));
        };
    }

    private static <T> Optional<SizeViolation> first(
            List<T> parts, Function<T, Optional<SizeViolation>> check) {
        for (var part : parts) {
            var violation = check.apply(part);
            if (violation.isPresent()) {
                return violation;
            }
        }
        return Optional.empty();
    }

    private Optional<SizeViolation> keys(KeyRange keys) {
        return key(keys.key()).or(() -> key(keys.end()));
    }

    private Optional<SizeViolation> key(Bytes key) {
        return over(Part.KEY, key.size(), limits.keyBytesMax());
    }

    private Optional<SizeViolation> value(Bytes value) {
        return over(Part.VALUE, value.size(), limits.valueBytesMax());
    }

    private static Optional<SizeViolation> over(Part part, long bytes, long bytesMax) {
        return bytes > bytesMax
                ? Optional.of(new SizeViolation(part, bytes, bytesMax))
                : Optional.empty();
    }

    /// Why a request is too large, and by how much.
    ///
    /// @param part which part of the request is too large
    /// @param bytesMax the limit in [KvLimits]
    public record SizeViolation(Part part, long bytes, long bytesMax) {
        /// A part of a request with a size limit.
        public enum Part {
            KEY,
            VALUE,
            REQUEST
        }
    }
}
