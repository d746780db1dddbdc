package io.balsa.raft.grpc;

import io.balsa.raft.testkit.contract.TransportContract;
import io.balsa.raft.testkit.network.TransportNetwork;

import org.junit.jupiter.api.AfterEach;

import java.io.IOException;

class GrpcTransportContractIT extends TransportContract {
    private final GrpcNetwork network = new GrpcNetwork(GrpcNetwork.TIMING);

    @Override
    protected TransportNetwork network() {
        return network.loopback();
    }

    @Override
    protected int oversizeBytes() {
        return GrpcNetwork.LIMITS.frameBytesMax();
    }

    @AfterEach
    void close() throws IOException {
        network.close();
    }
}
