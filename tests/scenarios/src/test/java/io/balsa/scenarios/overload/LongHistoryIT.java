package io.balsa.scenarios.overload;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.WatchCreateRequest;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.grpc.ManagedChannel;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import java.util.ArrayDeque;
import java.util.concurrent.Future;

/// A member with a heap of 256 MB serves a watch from a million revisions ago, whose events are
/// twice as large as that heap.
@Tag("nightly")
@Isolated
class LongHistoryIT {
    private static final int REVISIONS = Integer.getInteger("history.revisions", 1_000_000);
    private static final int FIRST_REVISION = 2;
    private static final int KEYS = 1_000;
    private static final int PUTS_IN_FLIGHT = 200;
    private static final ByteString VALUE = ByteString.copyFrom(new byte[256]);

    @RegisterExtension private final Cluster cluster = new Cluster();

    @Test
    @Timeout(30 * 60)
    void aWatchWithPreviousValuesGetsEveryRevisionInOrder() throws Exception {
        var launcher = MemberCommand.installLauncher(cluster.directory(), "-Xmx256m");
        cluster.start(1, it -> it.useCommand(launcher).set("internal.check_contracts", false));
        var member = cluster.awaitLeader();
        var channel = cluster.connect(member);
        write(channel);

        var call = WatchGrpc.newBlockingV2Stub(channel).watch();
        var create =
                WatchCreateRequest.newBuilder()
                        .setKey(copyFromUtf8("k"))
                        .setRangeEnd(copyFromUtf8("l"))
                        .setStartRevision(FIRST_REVISION)
                        .setPrevKv(true);
        call.write(WatchRequest.newBuilder().setCreateRequest(create).build());
        var previousBytes = 0L;
        for (long next = FIRST_REVISION; next < FIRST_REVISION + REVISIONS; ) {
            var response = call.read();
            assertThat(response.getCanceled()).as(response.getCancelReason()).isFalse();
            for (var event : response.getEventsList()) {
                assertThat(event.getKv().getModRevision()).isEqualTo(next++);
                previousBytes += event.getPrevKv().getValue().size();
            }
        }

        assertThat(previousBytes).isEqualTo((long) (REVISIONS - KEYS) * VALUE.size());
        assertThat(member.terminate()).isZero();
    }

    private static void write(ManagedChannel channel) throws Exception {
        var kv = KVGrpc.newFutureStub(channel);
        var inFlight = new ArrayDeque<Future<PutResponse>>();
        for (var i = 0; i < REVISIONS; i++) {
            if (inFlight.size() == PUTS_IN_FLIGHT) {
                inFlight.remove().get();
            }
            var put = PutRequest.newBuilder().setKey(copyFromUtf8("k" + i % KEYS)).setValue(VALUE);
            inFlight.add(kv.put(put.build()));
        }
        for (var put : inFlight) {
            put.get();
        }
    }
}
