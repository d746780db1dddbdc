package io.balsa.kv.store;

import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.Operation.DeleteRange;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.kv.store.model.Problem;
import io.balsa.kv.store.model.RangeQuery;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Validation for [Model], by enumerating every path through a transaction.
final class ModelRules {
    private ModelRules() {}

    static @Nullable Problem problem(Operation operation) {
        if (keys(operation).anyMatch(Bytes::isEmpty)) {
            return Problem.KEY_NOT_PROVIDED;
        }
        return paths(operation).stream().anyMatch(ModelRules::conflicts)
                ? Problem.DUPLICATE_KEY
                : null;
    }

    private static Stream<Bytes> keys(Operation operation) {
        return switch (operation) {
            case Put put -> Stream.of(put.key());
            case DeleteRange delete -> Stream.of(delete.keys().key());
            case RangeQuery query -> Stream.of(query.keys().key());
            case Txn txn ->
                    Stream.concat(
                            txn.compares().stream().map(compare -> compare.keys().key()),
                            Stream.concat(txn.success().stream(), txn.failure().stream())
                                    .flatMap(ModelRules::keys));
        };
    }

    /// Every sequence of simple operations that an operation can execute.
    private static List<List<Operation>> paths(Operation operation) {
        if (!(operation instanceof Txn txn)) {
            return List.of(List.of(operation));
        }
        var paths = new ArrayList<List<Operation>>();
        for (var branch : List.of(txn.success(), txn.failure())) {
            List<List<Operation>> through = List.of(List.of());
            for (var each : branch) {
                through = product(through, paths(each));
            }
            paths.addAll(through);
        }
        return List.copyOf(paths);
    }

    private static List<List<Operation>> product(
            List<List<Operation>> beginnings, List<List<Operation>> ends) {
        return beginnings.stream()
                .flatMap(first ->
                        ends.stream()
                                .map(last -> Stream.concat(first.stream(), last.stream()).toList()))
                .toList();
    }

    private static boolean conflicts(List<Operation> path) {
        var puts = path.stream().filter(Put.class::isInstance).map(Put.class::cast).toList();
        for (var i = 0; i < path.size(); i++) {
            for (var k = 0; k < path.size(); k++) {
                if (path.get(i) instanceof DeleteRange delete
                        && path.get(k) instanceof Put put
                        && delete.keys().contains(put.key())
                        && !(i < k && delete.keys().isUnbounded() && !put.requiresKey())) {
                    return true;
                }
            }
        }
        return puts.stream().map(Put::key).distinct().count() < puts.size();
    }
}
