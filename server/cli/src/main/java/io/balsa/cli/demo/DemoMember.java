package io.balsa.cli.demo;

import io.balsa.client.Endpoint;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/// One member of the demo. It uses loopback only.
///
/// @param directory holds its configuration and data
record DemoMember(int id, Endpoint client, Endpoint peer, Path directory) {
    static final String HOST = "127.0.0.1";

    /// Creates members with these ports and ids starting at 1.
    static List<DemoMember> layOut(List<Integer> clientPorts, List<Integer> peerPorts, Path in) {
        return IntStream.range(0, clientPorts.size())
                .mapToObj(i ->
                        new DemoMember(
                                i + 1,
                                new Endpoint(HOST, clientPorts.get(i)),
                                new Endpoint(HOST, peerPorts.get(i)),
                                in.resolve("member-" + (i + 1))))
                .toList();
    }

    Path configuration() {
        return directory.resolve("balsa.toml");
    }

    /// Its data directory.
    Path data() {
        return directory.resolve("data");
    }

    /// The first member bootstraps the cluster, unless it already has data.
    String configurationText(List<DemoMember> all) {
        var text = new StringBuilder();
        text.append(
                """
                [node]
                node_id = %d
                listen_addr = "%s"
                data_dir = '%s'

                [http]
                port = %d

                [cluster]
                name = "demo"
                bootstrap = %s
                expected_voters = %d
                """
                        .formatted(id, peer, data(), client.port(), id == 1, all.size()));
        for (var other : all) {
            if (other.id != id) {
                text.append(
                        """

                        [[cluster.peers]]
                        node_id = %d
                        addr = "%s"
                        client_addr = "%s"
                        """
                                .formatted(other.id, other.peer, other.client));
            }
        }
        return text.toString();
    }
}
