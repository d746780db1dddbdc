package io.balsa.server.kernel.space;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.VirtualMembers;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.StatusRuntimeException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.Map;

class AutomaticCompactionTest {

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @Test
    void compactsByRevisionEveryFiveMinutesAsEtcdDoes() {
        var server = members.alone(Map.of("history.retention_revisions", "10"));
        var kv = KVGrpc.newBlockingStub(members.channel(server));
        var put = PutRequest.newBuilder().setKey(copyFromUtf8("k")).build();
        for (var i = 0; i < 50; i++) {
            kv.put(put);
        }

        members.advance(Duration.ofSeconds(290));
        assertThat(isReadable(kv, 2)).isTrue();
        members.advance(Duration.ofSeconds(20));
        assertThat(isReadable(kv, 40)).isFalse();
        assertThat(isReadable(kv, 41)).isTrue();

        for (var i = 0; i < 50; i++) {
            kv.put(put);
        }
        members.advance(Duration.ofSeconds(280));
        assertThat(isReadable(kv, 41)).isTrue();
        members.advance(Duration.ofSeconds(20));
        assertThat(isReadable(kv, 90)).isFalse();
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
