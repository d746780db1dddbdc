package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;

import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// An operator raises `limits.request_bytes_max` one member at a time.
class LargestEntryIT {
    private static final int MIB = 1 << 20;

    @RegisterExtension final TestCluster members = new TestCluster();

    @Test
    void membersReplicateWhatOnlyAnotherAdmits() throws Exception {
        var settings = members.settingsOfThree();
        settings.get(0).put("limits.request_bytes_max", "" + 32 * MIB);
        var servers = members.startAll(settings);
        assertThatThrownBy(() -> put(servers.get(1), 3 * MIB)).hasMessageContaining("too large");

        put(servers.get(0), 17 * MIB);

        // No request can show it: a member whose disk takes long for this entry steps aside.
        var index = servers.get(0).state().lastEntry().index();
        for (var server : servers) {
            TestCluster.await(() -> server.state().log().durableIndex() >= index);
            TestCluster.await(() -> server.state().appliedIndex() >= index);
            assertThat(server.failure()).isNotDone();
        }
    }

    private void put(Server server, int bytes) {
        var value = ByteString.copyFrom(new byte[bytes]);
        KVGrpc.newBlockingStub(members.channel(server))
                .put(PutRequest.newBuilder().setKey(copyFromUtf8("key")).setValue(value).build());
    }
}
