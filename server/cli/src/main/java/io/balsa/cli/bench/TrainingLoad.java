package io.balsa.cli.bench;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.ByteString;

import io.balsa.cli.member.MemberChannel;
import io.balsa.client.ConnectionSecurity;
import io.balsa.client.Endpoint;
import io.balsa.wire.etcd.Compare;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.KVGrpc.KVBlockingStub;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// What Kubernetes does to its store, with mutual TLS: guarded updates under watches, puts, gets,
/// lists and new connections. Few requests are in flight, so most batches have one.
///
/// Called by `deploy/launcher/train`, to have the JVM profile a member.
public final class TrainingLoad {
    private static final int WRITERS = 3;
    private static final int KEYS_PER_WRITER = 300;
    private static final int CONNECTIONS = 300;
    private static final ByteString FIRST = copyFromUtf8("/registry/");
    private static final ByteString END = copyFromUtf8("/registry0");
    private static final ByteString LEASE = ByteString.copyFrom(new byte[500]);
    private static final ByteString POD = ByteString.copyFrom(new byte[6_000]);

    private final ConnectionSecurity security;
    private final long endNanos;

    private TrainingLoad(Path tls, long seconds) {
        security =
                new ConnectionSecurity.Tls(
                        tls.resolve("ca.pem"), tls.resolve("cert.pem"), tls.resolve("key.pem"));
        endNanos = System.nanoTime() + SECONDS.toNanos(seconds);
    }

    /// Runs the load. Failed requests are ignored, because the leader changes meanwhile.
    ///
    /// @param arguments a client's TLS directory, the duration in seconds, and the endpoints. The
    ///   first is that of the profiled member
    public static void main(String[] arguments) {
        var load = new TrainingLoad(Path.of(arguments[0]), Long.parseLong(arguments[1]));
        load.run(Stream.of(arguments).skip(2).map(Endpoint::parse).toList());
    }

    private void run(List<Endpoint> endpoints) {
        var members = endpoints.stream().map(this::connect).toList();
        try (var threads = Executors.newCachedThreadPool()) {
            threads.execute(() -> watch(members.getFirst()));
            threads.execute(() -> reconnect(endpoints.getFirst()));
            for (var writer = 0; writer < WRITERS; writer++) {
                var prefix = "/registry/" + writer + "/";
                threads.execute(() -> write(members, prefix));
            }
        }
        members.forEach(MemberChannel::close);
    }

    private MemberChannel connect(Endpoint endpoint) {
        return new MemberChannel(endpoint, security, null, null);
    }

    private boolean isOver() {
        return System.nanoTime() - endNanos > 0;
    }

    private void watch(MemberChannel member) {
        var all = WatchCreateRequest.newBuilder().setKey(FIRST).setRangeEnd(END).setPrevKv(true);
        try {
            var call = WatchGrpc.newBlockingV2Stub(member.channel()).watch();
            call.write(WatchRequest.newBuilder().setCreateRequest(all).build());
            while (!isOver() && call.read(5, SECONDS) != null) {
                // Only the member's work matters.
            }
        } catch (StatusException | InterruptedException | TimeoutException _) {
            // The load has ended.
        }
    }

    private void reconnect(Endpoint endpoint) {
        for (var i = 0; i < CONNECTIONS && !isOver(); i++) {
            try (var member = connect(endpoint)) {
                var _ = keys(member).range(RangeRequest.newBuilder().setKey(FIRST).build());
            } catch (StatusRuntimeException _) {
                // The next one may succeed.
            }
        }
    }

    private void write(List<MemberChannel> members, String prefix) {
        var revisions = new long[KEYS_PER_WRITER];
        for (var n = 0; !isOver(); n++) {
            var member = members.get(n % members.size());
            var id = n % KEYS_PER_WRITER;
            var key = copyFromUtf8(prefix + id);
            try {
                revisions[id] = update(keys(member), key, id % 3 == 0 ? POD : LEASE, revisions[id]);
                somethingElse(keys(member), key, n);
            } catch (StatusRuntimeException _) {
                // The next update of the key reads its revision.
            }
        }
    }

    /// Returns the key's revision.
    private static long update(KVBlockingStub keys, ByteString key, ByteString value, long known) {
        var isUnchanged =
                Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(known);
        var put = PutRequest.newBuilder().setKey(key).setValue(value);
        var get = RangeRequest.newBuilder().setKey(key);
        var response =
                keys.txn(
                        TxnRequest.newBuilder()
                                .addCompare(isUnchanged)
                                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                                .addFailure(RequestOp.newBuilder().setRequestRange(get))
                                .build());
        if (response.getSucceeded()) {
            return response.getHeader().getRevision();
        }
        var found = response.getResponses(0).getResponseRange();
        return found.getKvsCount() == 0 ? 0 : found.getKvs(0).getModRevision();
    }

    private static void somethingElse(KVBlockingStub keys, ByteString key, int n) {
        var get = RangeRequest.newBuilder().setKey(key);
        if (n % 499 == 0) {
            var _ = keys.range(get.setRangeEnd(END).setLimit(500).build());
        } else if (n % 47 == 0) {
            var _ = keys.deleteRange(DeleteRangeRequest.newBuilder().setKey(key).build());
        } else if (n % 7 == 0) {
            var event = key.concat(copyFromUtf8("/event"));
            var _ = keys.put(PutRequest.newBuilder().setKey(event).setValue(LEASE).build());
        } else if (n % 2 == 0) {
            var _ = keys.range(get.build());
        }
    }

    /// etcd's clients send a deadline with every request.
    private static KVBlockingStub keys(MemberChannel member) {
        return KVGrpc.newBlockingStub(member.channel()).withDeadlineAfter(5, SECONDS);
    }
}
