package io.balsa.server;

import static com.google.protobuf.ByteString.copyFromUtf8;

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

        put(servers.get(0), 17 * MIB);

        servers.forEach(server -> put(server, 1));
        assertThatThrownBy(() -> put(servers.get(1), 3 * MIB)).hasMessageContaining("too large");
    }

    private void put(Server server, int bytes) {
        var value = ByteString.copyFrom(new byte[bytes]);
        KVGrpc.newBlockingStub(members.channel(server))
                .put(PutRequest.newBuilder().setKey(copyFromUtf8("key")).setValue(value).build());
    }
}
