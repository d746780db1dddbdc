package io.balsa.simulator.property.keys;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;

import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KvResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.ResponseOp;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Every request takes effect at one instant between its start and its end, and its response is
/// that of a sequential model at that instant. A write that is reported as not applied never takes
/// effect, and no write does so twice. A serializable read returns some state of the model.
///
/// No search is needed, because the [Ledger] proposes the order: a write takes effect when the
/// first member applies it. From then on a client could learn of it, so every linearizable read
/// that starts later must see it. The ledger contributes only that order and the numbers of the
/// revisions. Responses are computed by a [KvModel], from the requests as clients sent them.
///
/// A write is recognized in the log by its tag: the value of its first put, or the range that it
/// deletes. A transaction that writes must begin its success branch with a put.
public final class Linearizability implements Property {
    private final World world;
    private final Ledger ledger;
    private final String prefix;

    /// The model after each revision that changed it.
    private final NavigableMap<Long, KvModel> states = new TreeMap<>(Map.of(0L, new KvModel()));

    /// The writes that may still take effect, by tag.
    private final Map<String, Call> undecided = new HashMap<>();

    /// Why the other writes may not, by tag.
    private final Map<String, String> decided = new HashMap<>();

    /// @param prefix of the keys; all writes to them must be announced to [#begin]
    public Linearizability(World world, Ledger ledger, String prefix) {
        this.world = world;
        this.ledger = ledger;
        this.prefix = prefix;
        ledger.listen(this::onCommit);
    }

    /// Whether an earlier write could be mistaken for this request, which must then not be sent.
    public boolean isAmbiguous(RequestOp request) {
        return undecided.containsKey(tag(request));
    }

    /// A client sends a request.
    ///
    /// @param route who sends it where, for messages
    public Call begin(String route, RequestOp request) {
        var call = new Call(route, request);
        if (call.isWrite()) {
            undecided.put(tag(request), call);
        }
        return call;
    }

    /// A request that was sent.
    public final class Call {
        private final String route;
        private final RequestOp request;
        private final long revisionAtStart = ledger.revision();
        private @Nullable Effect effect;

        private record Effect(ResponseOp response, long revision) {}

        private Call(String route, RequestOp request) {
            this.route = route;
            this.request = request;
        }

        /// The request has succeeded.
        ///
        /// @param response without headers
        /// @param revision that of its header
        public void onResponse(ResponseOp response, long revision) {
            if (!isWrite()) {
                checkRead(response, revision);
            } else if (effect == null) {
                fail("was acknowledged, but not applied");
            } else if (revision != effect.revision) {
                fail("returned revision %d instead of %d".formatted(revision, effect.revision));
            } else {
                world.count("keys: a write is acknowledged");
                compare(response, effect.response);
            }
        }

        /// The request has failed, and the error says that it was not applied.
        public void onNotApplied() {
            if (effect != null) {
                fail("was reported as not applied, but was applied at revision " + effect.revision);
            } else if (isWrite()) {
                world.count("keys: a write is reported as not applied");
                undecided.remove(tag(request));
                decided.put(tag(request), "was reported as not applied");
            }
        }

        private void checkRead(ResponseOp response, long revision) {
            var range = request.getRequestRange();
            if (revision < revisionAtStart && !range.getSerializable()) {
                fail(
                        "read revision %d, but began at revision %d"
                                .formatted(revision, revisionAtStart));
            } else if (Math.max(revision, range.getRevision()) > ledger.revision()) {
                fail("read a revision after the last one, " + ledger.revision());
            } else if (revision < revisionAtStart) {
                world.count("keys: a serializable read is stale");
            }
            var state = stateAt(range.getRevision() > 0 ? range.getRevision() : revision);
            compare(response, state.execute(request, revision));
        }

        private void compare(ResponseOp actual, ResponseOp expected) {
            if (!actual.equals(expected)) {
                fail("returned %s instead of %s".formatted(text(actual), text(expected)));
            }
        }

        /// @param before the revision of the store before this write
        private void apply(long before) {
            var state = stateAt(before).copy();
            var response = state.execute(request, before + 1);
            var revision = state.hasSameKeyValues(stateAt(before)) ? before : before + 1;
            states.put(revision, state);
            effect = new Effect(response, revision);
        }

        private boolean isWrite() {
            return !tag(request).isEmpty();
        }

        private void fail(String what) {
            world.fail(Linearizability.class, "%s: %s %s".formatted(route, text(request), what));
        }
    }

    private void onCommit(Ledger.Commit commit) {
        if (!(commit.command() instanceof Command.Execute(var operation, _, _))
                || commit.result() instanceof KvResult.Rejected) {
            return;
        }
        var tag = tag(operation);
        if (!tag.startsWith(prefix)) {
            return;
        }
        var write = undecided.remove(tag);
        if (write == null) {
            world.fail(
                    getClass(),
                    "the write %s is applied, although it %s"
                            .formatted(tag, decided.getOrDefault(tag, "was never sent")));
        } else {
            write.apply(ledger.revision() - (commit.changes().isEmpty() ? 0 : 1));
            decided.put(tag, "was already applied at revision " + ledger.revision());
        }
    }

    private KvModel stateAt(long revision) {
        return requireNonNull(states.floorEntry(revision)).getValue();
    }

    /// Empty for a read.
    private static String tag(RequestOp request) {
        var put = request.getRequestPut();
        var delete = request.getRequestDeleteRange();
        return switch (request.getRequestCase()) {
            case REQUEST_PUT -> put.getKey().toStringUtf8() + "=" + put.getValue().toStringUtf8();
            case REQUEST_DELETE_RANGE ->
                    delete.getKey().toStringUtf8() + ".." + delete.getRangeEnd().toStringUtf8();
            case REQUEST_TXN -> tag(request.getRequestTxn().getSuccess(0));
            case REQUEST_RANGE, REQUEST_NOT_SET -> "";
        };
    }

    private static String tag(Operation operation) {
        return switch (operation) {
            case Operation.Put(var key, var value, _, _) ->
                    value == null ? "" : text(key) + "=" + text(value);
            case Operation.DeleteRange(var keys, _) -> text(keys.key()) + ".." + text(keys.end());
            case Operation.Txn(_, var success, _) ->
                    success.isEmpty() ? "" : tag(success.getFirst());
            case RangeQuery _ -> "";
        };
    }

    private static String text(Bytes bytes) {
        return bytes.isText() ? bytes.text() : bytes.toString();
    }

    private static String text(Message message) {
        return TextFormat.printer().emittingSingleLine(true).printToString(message).strip();
    }
}
