package io.balsa.raft.http;

import io.balsa.raft.testkit.contract.NetworkFaultsContract;
import io.balsa.raft.testkit.network.LoopbackNetwork;

class HttpFaultsIT extends NetworkFaultsContract {
    @Override
    protected LoopbackNetwork<?> network(long pingMillis, int pingsMissedMax) {
        return new HttpNetwork(HttpNetwork.timing(pingMillis, pingsMissedMax)).loopback();
    }
}
