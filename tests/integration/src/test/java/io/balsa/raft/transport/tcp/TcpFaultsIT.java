package io.balsa.raft.transport.tcp;

import io.balsa.raft.testkit.contract.NetworkFaultsContract;
import io.balsa.raft.testkit.network.LoopbackNetwork;

class TcpFaultsIT extends NetworkFaultsContract {
    @Override
    protected LoopbackNetwork<?> network(long pingMillis, int pingsMissedMax) {
        return new TcpNetwork(TcpNetwork.timing(pingMillis, pingsMissedMax)).loopback();
    }
}
