package io.balsa.server.api.etcd;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;

import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KvLimits.WorkLimits;
import io.balsa.kv.store.model.Operation;
import io.balsa.server.StreamReader;
import io.balsa.server.VirtualHttpClient;
import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.pipeline.Call;
import io.balsa.server.kernel.request.CallerCredentials;
import io.balsa.server.kernel.request.RequestMemory;
import io.balsa.server.kernel.runtime.memory.Ledger;
import io.balsa.server.kernel.runtime.memory.Ledger.Account;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification;
import io.balsa.server.kernel.runtime.memory.Ledger.Classification.Reserve;
import io.balsa.server.kernel.runtime.memory.MemoryBudget;
import io.balsa.server.main.FeatureList;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseTimeToLiveRequest;
import io.balsa.wire.etcd.LeaseTimeToLiveResponse;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.TxnResponse;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.balsa.wire.v1.Delete;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.History;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.LeaseServiceGrpc;
import io.balsa.wire.v1.LeaseStatusRequest;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// Responses that are sent piece by piece, with values from the disk.
class LargeResponsesTest {
    private static final int KEYS = 50;
    private static final int VALUE_BYTES = 100_000;
    private static final ByteString FROM = copyFromUtf8("k");
    private static final ByteString END = copyFromUtf8("l");
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(FROM).setRangeEnd(END).build();
    private static final DeleteRangeRequest DELETE_ALL =
            DeleteRangeRequest.newBuilder().setKey(FROM).setRangeEnd(END).build();
    private static final String ALL_JSON = "'key':'aw==','range_end':'bA=='";

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final VirtualHttpClient http = members.http();
    private final SimulatedServer server = members.alone(Map.of("internal.cache_bytes", "0"));
    private final KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(members.channel(server));
    private final List<KeyValue> stored = IntStream.range(0, KEYS).mapToObj(this::put).toList();

    @AfterEach
    void everyPinIsReleased() {
        members.await(() -> pins() == 0);
    }

    /// Meanwhile it holds its permit and its pin.
    @Test
    void aWriteWaitsOnlySoLongForTheMemoryOfItsResponse() {
        var payer = new Classification("a", true, Reserve.NONE);
        var ledger = new Ledger(64 << 20);
        var connection = ledger.newPayer(payer); // The ledger forgets an owner that has none.
        while (ledger.newPayer(payer).budget(Account.RESPONSES).reservation().add(10_000)) {
            // Other calls take the whole share.
        }
        var memory =
                new RequestMemory() {
                    @Override
                    public boolean stayOpen(long bytes) {
                        return true;
                    }

                    @Override
                    public MemoryBudget budget(Account account) {
                        return connection.budget(account);
                    }
                };
        var member = server.running().kernel();
        var transport =
                new Call.Transport(
                        CallerCredentials.ofHeader(null, null, null), memory, null, true);
        var call =
                member.pipeline()
                        .open(
                                FeatureList.endpoints(FeatureList.all())
                                        .named("etcdserverpb.KV/Put"),
                                transport);
        var put =
                new Operation.Put(
                        Bytes.of(stored.getFirst().getKey().toStringUtf8()), Bytes.EMPTY, true);

        var result = member.store().execute(call, new Command.Execute(put, null, WorkLimits.NONE));
        members.advance(Duration.ofSeconds(59));
        assertThat(result).isNotDone();

        members.await(result).release();
    }

    @Test
    void aRangeHasItsKeyValuesAndAllOtherFields() {
        var range = kv.range(ALL.toBuilder().setLimit(KEYS - 1).build());

        assertSame(range.getKvsList(), stored.subList(0, KEYS - 1));
        assertThat(range.getMore()).isTrue();
        assertThat(range.getCount()).isEqualTo(KEYS);
        assertThat(range.getHeader()).isEqualTo(kv.range(single(0)).getHeader());
    }

    /// What a Kubernetes API server does when it starts, with 800 Secrets of 100 KB.
    @Test
    @Tag("nightly")
    void eightyMegabytesCanBeListedAndWatched() {
        var all = new ArrayList<>(stored);
        IntStream.range(KEYS, 800).forEach(index -> all.add(put(index)));
        var watcher = WatchClient.open(members, server);

        assertSame(kv.range(ALL).getKvsList(), all);
        watcher.create(
                WatchCreateRequest.newBuilder().setKey(FROM).setRangeEnd(END).setStartRevision(1));
        assertSame(watcher.events(all.size()).stream().map(Event::getKv).toList(), all);
    }

    @Test
    void aDeletionReturnsEverythingThatItDeleted() {
        var deletion = kv.deleteRange(DELETE_ALL.toBuilder().setPrevKv(true).build());

        assertThat(deletion.getDeleted()).isEqualTo(KEYS);
        assertSame(deletion.getPrevKvsList(), stored);
    }

    @Test
    void aTransactionNestsLargeAndSmallResults() {
        var results = kv.txn(mixed()).getResponsesList();

        assertThat(results).hasSize(4);
        assertThat(results.get(0).getResponseRange().getKvsList()).isEmpty();
        assertThat(results.get(0).getResponseRange().getCount()).isEqualTo(KEYS);
        var inner = results.get(1).getResponseTxn();
        assertThat(inner.getSucceeded()).isTrue();
        assertSame(inner.getResponses(0).getResponseRange().getKvsList(), stored);
        assertSame(List.of(results.get(2).getResponsePut().getPrevKv()), stored.subList(0, 1));
        assertSame(
                results.get(3).getResponseDeleteRange().getPrevKvsList(), stored.subList(1, KEYS));
    }

    @Test
    void theGatewaySendsTheSameAsJsonInChunks() throws Exception {
        var read =
                TxnRequest.newBuilder()
                        .addAllSuccess(mixed().getSuccessList().subList(0, 2))
                        .build();
        var json = new StringBuilder();
        var chunks = 0;
        try (var response = http.stream(server, "/v3/kv/txn", JsonFormat.printer().print(read))) {
            for (var chunk = response.chunk(); !chunk.isEmpty(); chunk = response.chunk()) {
                json.append(chunk);
                chunks++;
            }
        }

        var parsed = TxnResponse.newBuilder();
        JsonFormat.parser().merge(json.toString(), parsed);
        assertThat(parsed.build().equals(kv.txn(read))).isTrue();
        assertThat(chunks).isGreaterThan(10);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 16, 17, 2_500})
    void everyApiListsAllKeysOfALease(int count) throws Exception {
        var leases = LeaseGrpc.newBlockingStub(members.channel(server));
        leases.leaseGrant(LeaseGrantRequest.newBuilder().setID(7).setTTL(600).build());
        var keys =
                IntStream.range(0, count)
                        .mapToObj(i -> copyFromUtf8("%0400d".formatted(i)))
                        .toList();
        keys.forEach(key -> kv.put(PutRequest.newBuilder().setKey(key).setLease(7).build()));

        var status =
                leases.leaseTimeToLive(
                        LeaseTimeToLiveRequest.newBuilder().setID(7).setKeys(true).build());
        var own =
                LeaseServiceGrpc.newBlockingStub(members.channel(server))
                        .status(LeaseStatusRequest.newBuilder().setId(7).setKeys(true).build());
        var json = LeaseTimeToLiveResponse.newBuilder();
        var reply = http.post(server, "/v3/lease/timetolive", "{\"ID\":7,\"keys\":true}");
        JsonFormat.parser().merge(reply.substring("200 ".length()), json);

        assertThat(status.getGrantedTTL()).isEqualTo(600);
        assertThat(own.getLease().getTtlMs()).isEqualTo(600_000);
        assertSame(status.getKeysList(), keys);
        assertSame(own.getLease().getKeysList(), keys);
        assertSame(json.getKeysList(), keys);
    }

    @Test
    void balsasOwnApiStreamsADeletionAndAHistory() {
        var own = KVServiceGrpc.newBlockingStub(members.channel(server));
        var versions = IntStream.range(0, 12).mapToObj(_ -> put(0).getModRevision()).toList();

        var history = History.newBuilder().setKey(key(0)).setLimit(versions.size());
        var changes =
                own.execute(ExecuteRequest.newBuilder().setHistory(history).build()).getHistory();
        var delete = Delete.newBuilder().setKey(FROM).setEnd(END).setPrevious(true);
        var deletion = own.execute(ExecuteRequest.newBuilder().setDelete(delete).build());

        assertThat(changes.getChangesList().stream().map(each -> each.getModRevision()))
                .containsExactlyElementsOf(versions.reversed());
        assertThat(changes.getMore()).isTrue();
        assertThat(deletion.getMemberId()).isOne();
        assertSame(
                deletion.getDelete().getPreviousList().stream()
                        .map(each -> each.getValue())
                        .toList(),
                stored.stream().map(KeyValue::getValue).toList());
    }

    @Test
    void aRangeStreamCutsAChunkWhoseValuesAreMuchLargerThanTheEarlierOnes() {
        for (var i = 0; i < 70; i++) {
            kv.put(PutRequest.newBuilder().setKey(copyFromUtf8("j" + i)).build());
        }
        var keyValues = new ArrayList<KeyValue>();

        kv.rangeStream(ALL.toBuilder().setKey(copyFromUtf8("j")).build())
                .forEachRemaining(chunk -> {
                    assertThat(chunk.getSerializedSize()).isLessThan(3 << 20);
                    keyValues.addAll(chunk.getRangeResponse().getKvsList());
                });

        assertSame(keyValues.subList(70, keyValues.size()), stored);
    }

    /// The pin also tells when the client is alone in holding the keys, and must pay for them.
    @Test
    void aResponseThatIsLargeByItsKeysAloneHasAPin() {
        var _ = kv.deleteRange(DELETE_ALL);
        for (var i = 0; i < 10; i++) {
            kv.put(
                    PutRequest.newBuilder()
                            .setKey(key(i).concat(copyFromUtf8("x".repeat(400_000))))
                            .build());
        }

        var range = unreadRange();

        assertThat(pins()).isPositive();
        assertThat(range.next().getKvsCount()).isEqualTo(10);
    }

    @Test
    void aSlowClientGetsValuesThatWereCompactedMeanwhile() {
        var range = unreadRange();

        compact(kv.deleteRange(DELETE_ALL).getHeader().getRevision());
        members.advance(Duration.ofSeconds(40));

        assertThat(pins()).isPositive();
        assertSame(range.next().getKvsList(), stored);
    }

    @Test
    void aClientThatReadsNothingIsCutOff() {
        var range = unreadRange();

        members.advance(Duration.ofSeconds(61));

        assertThat(pins()).isZero();
        assertThat(range.end().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(range.end().getDescription()).contains("within the response timeout");
    }

    @Test
    void clientsThatLeaveReleaseTheirPinsAtOnce() {
        var range = unreadRange();
        var json = http.stream(server, "/v3/kv/range", "{" + ALL_JSON + "}");
        json.chunk();

        range.close();
        json.close();
        members.advance(Duration.ofSeconds(1));

        assertThat(pins()).isZero();
    }

    @Test
    void aGatewayClientThatIsCutOffDoesNotTakeTheBodyForComplete() {
        var json = http.stream(server, "/v3/kv/range", "{" + ALL_JSON + "}");
        json.chunk();

        members.advance(Duration.ofSeconds(61));

        assertThat(json.isAborted()).isTrue();
    }

    @Test
    void sixWatchersGetAWholeDeletionAlthoughItIsCompactedAtOnce() {
        var watchers = IntStream.range(0, 6).mapToObj(i -> watch(i % 2 == 0)).toList();

        var revision = kv.deleteRange(DELETE_ALL).getHeader().getRevision();
        var later = put(0);
        compact(later.getModRevision());
        members.advance(Duration.ofSeconds(40));

        for (var i = 0; i < watchers.size(); i++) {
            var responses = new ArrayList<>(List.of(watchers.get(i).next()));
            while (responses.getLast().getFragment()) {
                responses.add(watchers.get(i).next());
            }
            var events = responses.stream().flatMap(each -> each.getEventsList().stream()).toList();
            assertThat(responses).hasSize(i % 2 == 0 ? 3 : 1);
            assertThat(responses.stream().map(each -> each.getHeader().getRevision()))
                    .containsOnly(revision);
            assertThat(events.stream().map(Event::getType)).containsOnly(Event.EventType.DELETE);
            assertSame(events.stream().map(Event::getPrevKv).toList(), stored);
            assertSame(List.of(watchers.get(i).next().getEvents(0).getKv()), List.of(later));
        }
    }

    @Test
    void otherResponsesOfAStreamFollowALargeOne() {
        var watcher = watch(true);
        kv.deleteRange(DELETE_ALL);
        members.advance(Duration.ofSeconds(1));

        watcher.requestProgress();
        members.advance(Duration.ofSeconds(1));

        assertThat(watcher.next().getFragment()).isTrue();
        assertThat(watcher.next().getFragment()).isTrue();
        assertThat(watcher.next().getEventsCount()).isPositive();
        assertThat(watcher.next().getWatchId()).isEqualTo(-1);
    }

    @Test
    void theGatewaySendsALargeRevisionAsOneLine() throws Exception {
        var create = "{'create_request':{" + ALL_JSON + ",'prev_kv':true}}";
        try (var watch = http.stream(server, "/v3/watch", create)) {
            watch.chunk();
            kv.deleteRange(DELETE_ALL);
            put(0);

            var line = new StringBuilder(watch.chunk());
            while (line.charAt(line.length() - 1) != '\n') {
                line.append(watch.chunk());
            }

            var response = WatchResponse.newBuilder();
            JsonFormat.parser()
                    .merge(
                            line.substring("{\"result\":".length(), line.length() - "}\n".length()),
                            response);
            assertSame(response.getEventsList().stream().map(Event::getPrevKv).toList(), stored);
            assertThat(watch.chunk()).startsWith("{\"result\":").contains("\"version\":\"1\"");
        }
    }

    @Test
    void aDamagedValueFailsWhatNeedsItAsUnavailable() throws IOException {
        server.flipBit(
                server.storeDisk().list().getFirst(), 8L * (20 * VALUE_BYTES + VALUE_BYTES / 2));
        var watcher = watch(false);

        assertThatThrownBy(() -> kv.range(ALL))
                .hasMessageStartingWith("UNAVAILABLE: balsa: this member cannot read");
        assertThatThrownBy(() -> kv.range(single(20)))
                .hasMessageStartingWith("UNAVAILABLE: balsa: this member cannot read");
        assertThat(http.get(server, "/kv/k020")).startsWith("503 ");
        kv.deleteRange(DELETE_ALL);
        assertThat(watcher.end().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(server.isUp()).isTrue();
    }

    private static TxnRequest mixed() {
        var count = RequestOp.newBuilder().setRequestRange(ALL.toBuilder().setCountOnly(true));
        var inner = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestRange(ALL));
        var put = PutRequest.newBuilder().setKey(key(0)).setPrevKv(true);
        var delete = DELETE_ALL.toBuilder().setKey(key(1)).setPrevKv(true);
        return TxnRequest.newBuilder()
                .addSuccess(count)
                .addSuccess(RequestOp.newBuilder().setRequestTxn(inner))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete))
                .build();
    }

    /// Called as a stream, because a unary stub reads at once.
    private StreamReader<RangeRequest, RangeResponse> unreadRange() {
        var reader = new StreamReader<RangeRequest, RangeResponse>(members);
        var call = members.channel(server).newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
        ClientCalls.asyncServerStreamingCall(call, ALL, reader);
        members.advance(Duration.ofSeconds(1));
        return reader;
    }

    private WatchClient watch(boolean fragments) {
        var client = WatchClient.open(members, server);
        client.create(
                WatchCreateRequest.newBuilder()
                        .setKey(FROM)
                        .setRangeEnd(END)
                        .setPrevKv(true)
                        .setFragment(fragments));
        return client;
    }

    private KeyValue put(int index) {
        var value = new byte[VALUE_BYTES];
        new SplittableRandom(index).nextBytes(value);
        kv.put(
                PutRequest.newBuilder()
                        .setKey(key(index))
                        .setValue(ByteString.copyFrom(value))
                        .build());
        return kv.range(single(index)).getKvs(0);
    }

    private void compact(long revision) {
        kv.compact(CompactionRequest.newBuilder().setRevision(revision).build());
    }

    private long pins() {
        return requireNonNull(server.running().budgetsInUse().get("pins"));
    }

    private static RangeRequest single(int index) {
        return RangeRequest.newBuilder().setKey(key(index)).build();
    }

    private static ByteString key(int index) {
        return copyFromUtf8("k%03d".formatted(index));
    }

    /// Without printing megabytes if they differ.
    private static <T> void assertSame(List<T> actual, List<T> expected) {
        assertThat(actual.size()).isEqualTo(expected.size());
        for (var i = 0; i < actual.size(); i++) {
            assertThat(actual.get(i).equals(expected.get(i))).as("element %d", i).isTrue();
        }
    }
}
