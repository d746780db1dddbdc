package io.balsa.scenarios.overload;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.MemberProcess;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.grpc.ManagedChannel;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// A member with a heap of 256 MB sends responses of a gigabyte.
@Tag("nightly")
@Isolated
class GigabyteResponsesIT {
    private static final int KEYS = 2_500;
    private static final int VALUE_BYTES = 400_000;
    private static final ByteString FROM = copyFromUtf8("k");
    private static final ByteString END = copyFromUtf8("l");

    @RegisterExtension private final Cluster cluster = new Cluster();

    @Test
    @Timeout(15 * 60)
    void aRangeAndADeletionUnderSixWatchers() throws Exception {
        var launcher = MemberCommand.installLauncher(cluster.directory(), "-Xmx256m");
        cluster.start(1, it -> it.useCommand(launcher).set("internal.check_contracts", false));
        var member = cluster.awaitLeader();
        var kv = KVGrpc.newBlockingStub(cluster.connect(member));
        var value = ByteString.copyFrom(new byte[VALUE_BYTES]);
        for (var i = 0; i < KEYS; i++) {
            kv.put(PutRequest.newBuilder().setKey(copyFromUtf8("k" + i)).setValue(value).build());
        }

        var range = "{\"key\":\"aw==\",\"range_end\":\"bA==\"}";
        assertThat(bodyBytes(member, "/v3/kv/range", range))
                .isGreaterThan(4L * KEYS * VALUE_BYTES / 3);
        assertThat(rangeBytes(member)).isGreaterThan((long) KEYS * VALUE_BYTES);

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var watchers = new ArrayList<Future<Long>>();
            for (var i = 0; i < 6; i++) {
                watchers.add(threads.submit(watch(cluster.connect(member))));
            }
            kv.deleteRange(DeleteRangeRequest.newBuilder().setKey(FROM).setRangeEnd(END).build());
            for (var watcher : watchers) {
                assertThat(watcher.get()).isEqualTo((long) KEYS * VALUE_BYTES);
            }
        }
        assertThat(member.terminate()).isZero();
    }

    /// Creates a watch. The task returns the size of the previous values in its first revision.
    private static Callable<Long> watch(ManagedChannel channel) throws Exception {
        var call = WatchGrpc.newBlockingV2Stub(channel).watch();
        var create =
                WatchCreateRequest.newBuilder()
                        .setKey(FROM)
                        .setRangeEnd(END)
                        .setPrevKv(true)
                        .setFragment(true);
        call.write(WatchRequest.newBuilder().setCreateRequest(create).build());
        assertThat(call.read().getCreated()).isTrue();
        return () -> {
            var bytes = 0L;
            WatchResponse response;
            do {
                response = call.read();
                for (var event : response.getEventsList()) {
                    bytes += event.getPrevKv().getValue().size();
                }
            } while (response.getFragment());
            return bytes;
        };
    }

    /// Without a gRPC client, which would hold the whole message.
    private static long rangeBytes(MemberProcess member) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), member.clientPort())) {
            var grpc = new RawGrpc(socket);
            grpc.openWindow();
            grpc.startCall(KVGrpc.getRangeMethod());
            grpc.send(
                    RawGrpc.encode(RangeRequest.newBuilder().setKey(FROM).setRangeEnd(END).build()),
                    true);
            grpc.flush();
            return RawGrpc.skipResponse(socket);
        }
    }

    private static long bodyBytes(MemberProcess member, String path, String body) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create("http://" + member.clientAddress() + path))
                        .POST(BodyPublishers.ofString(body));
        try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
                var in = http.send(request.build(), BodyHandlers.ofInputStream()).body()) {
            return in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
