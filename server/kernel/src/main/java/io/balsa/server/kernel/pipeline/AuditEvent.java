package io.balsa.server.kernel.pipeline;

import static java.util.stream.Collectors.joining;

import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// What the audit log records about a request. It never includes values or passwords.
///
/// @param isChange whether the request may modify state
/// @param description evaluated only if a line is written. Its length is bounded
public record AuditEvent(boolean isChange, Supplier<String> description) {
    /// Longer keys and strings are truncated.
    private static final int CHARACTERS_MAX = 256;

    /// How many of a transaction's reads are listed. Writes are always listed.
    private static final int READS_MAX = 8;

    /// A change, such as `change("remove member", id)`.
    public static AuditEvent change(String verb, Object object) {
        return new AuditEvent(true, () -> verb + " " + text(object));
    }

    /// A read, such as `read("watch", keys)`.
    public static AuditEvent read(String verb, Object object) {
        return new AuditEvent(false, () -> verb + " " + text(object));
    }

    static AuditEvent of(Operation operation, boolean isChange) {
        return new AuditEvent(isChange, () -> describe(operation));
    }

    static AuditEvent of(Command command) {
        return new AuditEvent(true, () -> describe(command));
    }

    private static String describe(Command command) {
        return switch (command) {
            case Command.Compact(var revision) -> "compact up to revision " + revision;
            case Command.Replay replay -> "replay up to revision " + replay.through();
            case Command.GrantLease(var id, var millis) ->
                    "grant lease %x for %d ms".formatted(id, millis);
            case Command.RevokeLease(var id) -> "revoke lease %x".formatted(id);
            case Command.RejectPuts(var isRejecting) ->
                    (isRejecting ? "raise" : "clear") + " the NOSPACE alarm";
            case Command.Freeze(var isFrozen) ->
                    (isFrozen ? "raise" : "clear") + " the CORRUPT alarm";
            case Command.ChangeAuth(var change) -> text(change);
            default -> command.getClass().getSimpleName();
        };
    }

    private static String describe(Operation operation) {
        return switch (operation) {
            case Operation.Put put -> "put " + text(put.key());
            case Operation.DeleteRange delete -> "delete " + text(delete.keys());
            case RangeQuery query -> "get " + text(query.keys());
            case Operation.Txn(var compares, var success, var failure) ->
                    "transaction %s{%s} else {%s}"
                            .formatted(
                                    describeCompares(compares),
                                    describe(success),
                                    describe(failure));
        };
    }

    private static String describeCompares(List<Compare> compares) {
        var keys = compares.stream().map(compare -> text(compare.keys()));
        return compares.isEmpty() ? "" : "if %s ".formatted(some(keys, compares.size()));
    }

    /// Writes come first, so that nothing can hide them.
    private static String describe(List<Operation> branch) {
        var reads = branch.stream().filter(Operation::isReadOnly).toList();
        var writes = branch.stream().filter(each -> !each.isReadOnly()).map(AuditEvent::describe);
        var shownReads = some(reads.stream().map(AuditEvent::describe), reads.size());
        return Stream.concat(writes, Stream.of(shownReads))
                .filter(text -> !text.isEmpty())
                .collect(joining(", "));
    }

    private static String some(Stream<String> texts, int count) {
        var first = texts.limit(READS_MAX).collect(joining(", "));
        return count > READS_MAX ? "%s and %d more".formatted(first, count - READS_MAX) : first;
    }

    static String text(Object object) {
        return switch (object) {
            case Bytes key when key.size() > CHARACTERS_MAX -> clip(key) + "…";
            case Bytes key -> key.toString();
            case KeyRange(var key, var end) ->
                    new KeyRange(clip(key), clip(end))
                            + (Math.max(key.size(), end.size()) > CHARACTERS_MAX ? "…" : "");
            default -> {
                var text = object.toString();
                yield text.length() > CHARACTERS_MAX
                        ? text.substring(0, CHARACTERS_MAX) + "…"
                        : text;
            }
        };
    }

    private static Bytes clip(Bytes key) {
        return key.size() > CHARACTERS_MAX
                ? Bytes.owning(Arrays.copyOf(key.array(), CHARACTERS_MAX))
                : key;
    }
}
