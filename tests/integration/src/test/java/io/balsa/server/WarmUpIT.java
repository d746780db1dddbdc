package io.balsa.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.testkit.TestCluster;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.PutRequest;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class WarmUpIT {
    private static final PutRequest PUT =
            PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();

    @RegisterExtension final TestCluster members = new TestCluster();

    @Test
    void aRestartedMemberProposesWritesThatChangeNothingBeforeItIsReady() throws Exception {
        var settings = members.settingsOfThree();
        var servers = members.startAll(settings);
        var before = put(servers.getFirst());
        TestCluster.awaitAllApplied(servers);
        TestCluster.await(() -> TestCluster.leader(servers).state().allVotersProven());
        servers.getLast().close();
        var entries = servers.getFirst().state().lastEntry().index();

        settings.getLast().put("internal.warm_up", "true");
        var restarted = members.start(settings.getLast());
        restarted.ready().join();

        assertThat(put(restarted)).isEqualTo(before + 1);
        assertThat(restarted.state().lastEntry().index()).isGreaterThan(entries + 10);
    }

    private long put(Server server) {
        TestCluster.awaitLeader(server);
        return KVGrpc.newBlockingStub(members.channel(server)).put(PUT).getHeader().getRevision();
    }
}
