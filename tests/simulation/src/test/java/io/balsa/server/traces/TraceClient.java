package io.balsa.server.traces;

import com.google.protobuf.ByteString;

import io.balsa.server.VirtualMembers;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.ResponseHeader;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.TxnResponse;
import io.balsa.wire.etcd.WatchCancelRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchProgressRequest;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// The commands of a trace that call etcd's API. A key that ends in `*` is a prefix.
///
/// - `put KEY VALUE`, `del KEY`, `get KEY [REVISION]` and `compact REVISION`.
/// - `txn COMPARE… then OPERATION… else OPERATION…`, as in `txn mod(a)=2 then put:a:1 else get:a`.
///   A compare is on `value`, `version`, `create` or `mod`.
/// - `watch ID KEY [from=REVISION] [prev] [noput]`, `cancel ID` and `progress`, all on one stream.
///
/// A key-value is shown as `key=value(create/mod/version)`.
final class TraceClient {
    private static final Pattern COMPARE = Pattern.compile("(\\w+)\\((.+)\\)(!=|[=<>])(.*)");

    /// Long enough for every watch to get the events of a command.
    private static final Duration SETTLING = Duration.ofMillis(100);

    private final VirtualMembers members;
    private final Consumer<String> output;
    private final List<WatchResponse> received = new ArrayList<>();
    private @Nullable StreamObserver<WatchRequest> watches;

    TraceClient(VirtualMembers members, Consumer<String> output) {
        this.members = members;
        this.output = output;
    }

    void run(SimulatedServer member, List<String> words) {
        var kv = KVGrpc.newBlockingStub(members.channel(member));
        var request = WatchRequest.newBuilder();
        try {
            switch (words.getFirst()) {
                case "put", "del", "get" -> show(kv, operation(words));
                case "txn" -> show(kv.txn(txn(words)));
                case "compact" ->
                        kv.compact(
                                CompactionRequest.newBuilder()
                                        .setRevision(number(words, 1))
                                        .build());
                case "watch" -> send(member, request.setCreateRequest(watch(words)));
                case "cancel" ->
                        send(
                                member,
                                request.setCancelRequest(
                                        WatchCancelRequest.newBuilder()
                                                .setWatchId(number(words, 1))));
                case "progress" ->
                        send(member, request.setProgressRequest(WatchProgressRequest.newBuilder()));
                default -> throw new IllegalArgumentException("unknown command: " + words);
            }
        } catch (StatusRuntimeException failure) {
            output.accept("fails: " + failure.getMessage());
        }
        members.advance(SETTLING);
        // Different watches are served in any order.
        received.sort(Comparator.comparingLong(WatchResponse::getWatchId));
        received.forEach(this::show);
        received.clear();
    }

    // ---- Requests ----

    private static long number(List<String> words, int index) {
        return index < words.size() ? Long.parseLong(words.get(index)) : 0;
    }

    private static ByteString first(String keys) {
        return ByteString.copyFromUtf8(keys.replace("*", ""));
    }

    private static ByteString end(String keys) {
        if (!keys.endsWith("*")) {
            return ByteString.EMPTY;
        }
        var end = first(keys).toByteArray();
        end[end.length - 1]++;
        return ByteString.copyFrom(end);
    }

    private static RequestOp operation(List<String> words) {
        var keys = words.get(1);
        var operation = RequestOp.newBuilder();
        switch (words.getFirst()) {
            case "put" ->
                    operation
                            .getRequestPutBuilder()
                            .setKey(first(keys))
                            .setValue(ByteString.copyFromUtf8(words.get(2)));
            case "del" ->
                    operation
                            .getRequestDeleteRangeBuilder()
                            .setKey(first(keys))
                            .setRangeEnd(end(keys));
            case "get" ->
                    operation
                            .getRequestRangeBuilder()
                            .setKey(first(keys))
                            .setRangeEnd(end(keys))
                            .setRevision(number(words, 2));
            default -> throw new IllegalArgumentException("unknown operation: " + words);
        }
        return operation.build();
    }

    private static TxnRequest txn(List<String> words) {
        var txn = TxnRequest.newBuilder();
        Consumer<String> part = word -> txn.addCompare(compare(word));
        for (var word : words.subList(1, words.size())) {
            switch (word) {
                case "then" ->
                        part = each -> txn.addSuccess(operation(List.of(each.split(":", -1))));
                case "else" ->
                        part = each -> txn.addFailure(operation(List.of(each.split(":", -1))));
                default -> part.accept(word);
            }
        }
        return txn.build();
    }

    private static Compare compare(String word) {
        var parts = COMPARE.matcher(word);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not a compare: " + word);
        }
        var compare =
                Compare.newBuilder()
                        .setKey(first(parts.group(2)))
                        .setRangeEnd(end(parts.group(2)))
                        .setTarget(
                                Compare.CompareTarget.valueOf(
                                        parts.group(1).toUpperCase(Locale.ROOT)))
                        .setResult(
                                switch (parts.group(3)) {
                                    case "=" -> Compare.CompareResult.EQUAL;
                                    case "<" -> Compare.CompareResult.LESS;
                                    case ">" -> Compare.CompareResult.GREATER;
                                    default -> Compare.CompareResult.NOT_EQUAL;
                                });
        var operand = parts.group(4);
        switch (compare.getTarget()) {
            case VERSION -> compare.setVersion(Long.parseLong(operand));
            case CREATE -> compare.setCreateRevision(Long.parseLong(operand));
            case MOD -> compare.setModRevision(Long.parseLong(operand));
            default -> compare.setValue(ByteString.copyFromUtf8(operand));
        }
        return compare.build();
    }

    private static WatchCreateRequest watch(List<String> words) {
        var watch =
                WatchCreateRequest.newBuilder()
                        .setWatchId(number(words, 1))
                        .setKey(first(words.get(2)))
                        .setRangeEnd(end(words.get(2)));
        for (var option : words.subList(3, words.size())) {
            switch (option) {
                case "prev" -> watch.setPrevKv(true);
                case "noput" -> watch.addFilters(WatchCreateRequest.FilterType.NOPUT);
                default -> watch.setStartRevision(Long.parseLong(option.replace("from=", "")));
            }
        }
        return watch.build();
    }

    private void send(SimulatedServer member, WatchRequest.Builder request) {
        if (watches == null) {
            watches = WatchGrpc.newStub(members.channel(member)).watch(new Responses());
        }
        watches.onNext(request.build());
    }

    private final class Responses implements StreamObserver<WatchResponse> {
        @Override
        public void onNext(WatchResponse response) {
            received.add(response);
        }

        @Override
        public void onError(Throwable failure) {
            output.accept("the stream fails: " + failure.getMessage());
            watches = null;
        }

        @Override
        public void onCompleted() {
            output.accept("the stream ends");
            watches = null;
        }
    }

    // ---- Responses ----

    private void show(KVGrpc.KVBlockingStub kv, RequestOp operation) {
        if (operation.hasRequestPut()) {
            output.accept(at(kv.put(operation.getRequestPut()).getHeader()) + "put");
        } else if (operation.hasRequestRange()) {
            var response = kv.range(operation.getRequestRange());
            output.accept(at(response.getHeader()) + text(response));
        } else {
            var response = kv.deleteRange(operation.getRequestDeleteRange());
            output.accept(at(response.getHeader()) + "deleted " + response.getDeleted());
        }
    }

    private void show(TxnResponse response) {
        output.accept(at(response.getHeader()) + (response.getSucceeded() ? "then" : "else"));
        for (var each : response.getResponsesList()) {
            output.accept(
                    "  "
                            + switch (each.getResponseCase()) {
                                case RESPONSE_PUT -> "put";
                                case RESPONSE_RANGE -> text(each.getResponseRange());
                                default -> "deleted " + each.getResponseDeleteRange().getDeleted();
                            });
        }
    }

    private void show(WatchResponse response) {
        var watch =
                response.getWatchId() < 0
                        ? "stream: "
                        : "watch %d: ".formatted(response.getWatchId());
        if (response.getCompactRevision() > 0) {
            output.accept(watch + "compacted at " + response.getCompactRevision());
        } else if (response.getCanceled()) {
            output.accept((watch + "cancelled " + response.getCancelReason()).strip());
        } else if (response.getEventsCount() == 0) {
            output.accept(
                    watch
                            + (response.getCreated() ? "created at " : "progress to ")
                            + response.getHeader().getRevision());
        }
        for (var event : response.getEventsList()) {
            var previous = event.hasPrevKv() ? " after " + text(event.getPrevKv()) : "";
            output.accept(watch + event.getType() + " " + text(event.getKv()) + previous);
        }
    }

    /// A forced cluster continues at a revision that it derives from the clock.
    private static String at(ResponseHeader header) {
        var revision = header.getRevision();
        return revision > Integer.MAX_VALUE
                ? "a far later revision: "
                : "revision %d: ".formatted(revision);
    }

    private static String text(RangeResponse response) {
        return response.getKvsList().stream().map(TraceClient::text).toList().toString();
    }

    private static String text(KeyValue each) {
        return "%s=%s(%d/%d/%d)"
                .formatted(
                        each.getKey().toStringUtf8(),
                        each.getValue().toStringUtf8(),
                        each.getCreateRevision(),
                        each.getModRevision(),
                        each.getVersion());
    }
}
