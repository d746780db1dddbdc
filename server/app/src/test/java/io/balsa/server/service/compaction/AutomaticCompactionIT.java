package io.balsa.server.service.compaction;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.TestMembers;
import io.balsa.server.service.compaction.CompactionPolicy.KeyStats;
import io.balsa.server.service.compaction.CompactionPolicy.Retention;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.util.Map;

class AutomaticCompactionIT {
    private static final long EVER = Long.MAX_VALUE;

    @RegisterExtension final TestMembers members = new TestMembers();

    @Test
    void theLeaderRetainsTheConfiguredRevisions() {
        var policy = new CompactionPolicy(new Retention(EVER, 100, EVER));

        assertThat(policy.target(new KeyStats(111, -1, 0), 0, true)).isZero();
        assertThat(policy.target(new KeyStats(112, -1, 0), 0, true)).isEqualTo(12);
        assertThat(policy.target(new KeyStats(112, 12, 0), 0, true)).isZero();
        assertThat(policy.target(new KeyStats(500, 12, 0), 0, false)).isZero();
    }

    @Test
    void theLeaderRetainsRevisionsForTheConfiguredTime() {
        var policy = new CompactionPolicy(new Retention(100, EVER, EVER));
        var compactedAt = 0L;
        for (var now = 0L; now < 1_000; now++) {
            var target = policy.target(new KeyStats(now, -1, 0), now, true);
            if (target > 0) {
                assertThat(now - target).isBetween(100L, 110L);
                compactedAt = now;
            }
        }
        assertThat(compactedAt).isGreaterThan(980);
    }

    @Test
    void anyMemberCompactsTheOlderHalfUnderMemoryPressure() {
        var policy = new CompactionPolicy(new Retention(EVER, EVER, 1_000));

        assertThat(policy.target(new KeyStats(101, -1, 1_000), 0, false)).isZero();
        assertThat(policy.target(new KeyStats(101, -1, 1_001), 0, false)).isEqualTo(51);
        assertThat(policy.target(new KeyStats(101, 100, 1_001), 0, false)).isEqualTo(101);
        assertThat(policy.target(new KeyStats(101, 101, 1_001), 0, false)).isEqualTo(101);
    }

    @Test
    void aMemberCompactsAutomatically() throws Exception {
        var server = members.alone(Map.of("history.retention_revisions", "10"));
        var kv = KVGrpc.newBlockingStub(members.channel(server));
        var put = PutRequest.newBuilder().setKey(copyFromUtf8("k")).build();
        for (var i = 0; i < 50; i++) {
            kv.put(put);
        }

        TestMembers.await(() -> !isReadable(kv, 39));
        assertThat(isReadable(kv, 42)).isTrue();
    }

    private static boolean isReadable(KVGrpc.KVBlockingStub kv, long revision) {
        try {
            var read = RangeRequest.newBuilder().setKey(copyFromUtf8("k")).setRevision(revision);
            return kv.range(read.build()).getCount() == 1;
        } catch (StatusRuntimeException compacted) {
            assertThat(compacted).hasMessageContaining("has been compacted");
            return false;
        }
    }
}
