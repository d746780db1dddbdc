package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;

import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.Event;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KeyValue;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Large responses on real sockets, where their pieces bypass gRPC.
class LargeResponsesIT {
    private static final ByteString FROM = copyFromUtf8("k");
    private static final ByteString END = copyFromUtf8("l");
    private static final RangeRequest ALL =
            RangeRequest.newBuilder().setKey(FROM).setRangeEnd(END).build();
    private static final CallOptions ANY_SIZE =
            CallOptions.DEFAULT.withMaxInboundMessageSize(Integer.MAX_VALUE);

    @RegisterExtension final TestCluster members = new TestCluster();

    @Test
    void aRangeAndADeletionReachGrpcHttpAndWatchClients() throws Exception {
        var server = members.alone();
        var channel = members.channel(server);
        var values = fill(channel);
        var watch =
                ClientCalls.blockingBidiStreamingCall(
                        channel, WatchGrpc.getWatchMethod(), ANY_SIZE);
        var create = WatchCreateRequest.newBuilder().setKey(FROM).setRangeEnd(END).setPrevKv(true);
        watch.write(WatchRequest.newBuilder().setCreateRequest(create).build());
        assertThat(watch.read().getCreated()).isTrue();

        var range = ClientCalls.blockingUnaryCall(channel, KVGrpc.getRangeMethod(), ANY_SIZE, ALL);
        var json = rangeOverHttp(server);
        var delete = DeleteRangeRequest.newBuilder().setKey(FROM).setRangeEnd(END).setPrevKv(true);
        var deletion =
                ClientCalls.blockingUnaryCall(
                        channel, KVGrpc.getDeleteRangeMethod(), ANY_SIZE, delete.build());
        KVGrpc.newBlockingStub(channel).put(PutRequest.newBuilder().setKey(FROM).build());

        var keyValues = range.getKvsList();
        assertThat(keyValues.stream().map(KeyValue::getValue).toList().equals(values)).isTrue();
        assertThat(json.equals(range)).isTrue();
        assertThat(deletion.getPrevKvsList().equals(keyValues)).isTrue();
        var previous = watch.read().getEventsList().stream().map(Event::getPrevKv).toList();
        assertThat(previous.equals(keyValues)).isTrue();
        assertThat(watch.read().getEvents(0).getKv().getKey()).isEqualTo(FROM);
    }

    /// The short timeout also applies to pings, so a stalled machine may need several attempts.
    @Test
    void aClientThatStopsReadingGetsAStatusInTheMiddleOfTheMessage() throws Exception {
        var settings = new HashMap<>(TestCluster.settings(members.directory()));
        try (var first = members.start(settings)) {
            fill(members.channel(first));
        }
        settings.put("internal.response_timeout_ms", "200");
        var channel = members.channel(members.start(settings));

        TestCluster.await(() -> {
            var status = rangeWithAPause(channel).join();
            return status.getCode() == Status.Code.UNAVAILABLE
                    && requireNonNull(status.getDescription())
                            .contains("within the response timeout");
        });
    }

    private static CompletableFuture<Status> rangeWithAPause(ManagedChannel channel) {
        var status = new CompletableFuture<Status>();
        var call = channel.newCall(KVGrpc.getRangeMethod(), ANY_SIZE);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onHeaders(Metadata headers) {
                        CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS)
                                .execute(() -> call.request(1));
                    }

                    @Override
                    public void onClose(Status reason, Metadata trailers) {
                        status.complete(reason);
                    }
                },
                new Metadata());
        call.sendMessage(ALL);
        call.halfClose();
        return status;
    }

    private static List<ByteString> fill(ManagedChannel channel) {
        var values = new ArrayList<ByteString>();
        for (var i = 0; i < 9; i++) {
            var value = new byte[600_000];
            new SplittableRandom(i).nextBytes(value);
            values.add(ByteString.copyFrom(value));
            KVGrpc.newBlockingStub(channel)
                    .put(
                            PutRequest.newBuilder()
                                    .setKey(copyFromUtf8("k" + i))
                                    .setValue(values.getLast())
                                    .build());
        }
        return values;
    }

    private static RangeResponse rangeOverHttp(Server server) throws Exception {
        var request =
                HttpRequest.newBuilder(TestCluster.uri(server, "/v3/kv/range"))
                        .POST(BodyPublishers.ofString(JsonFormat.printer().print(ALL)));
        try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var response = http.send(request.build(), BodyHandlers.ofString());
            assertThat(response.headers().firstValue("transfer-encoding")).contains("chunked");
            var range = RangeResponse.newBuilder();
            JsonFormat.parser().merge(response.body(), range);
            return range.build();
        }
    }
}
