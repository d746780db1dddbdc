package io.balsa.scenarios;

import io.balsa.raft.testkit.network.FreePorts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/// Addresses and data folders of the members of a cluster.
///
/// @param transport the protocol between members
/// @param ports client port and peer port of each member
record ClusterLayout(Path folder, String transport, List<Ports> ports) {
    record Ports(int client, int peer) {}

    /// Chooses ports that are free at the moment.
    static ClusterLayout create(int members, String transport) throws IOException {
        var free = FreePorts.choose(2 * members);
        var ports =
                IntStream.range(0, members)
                        .mapToObj(i -> new Ports(free.get(2 * i), free.get(2 * i + 1)))
                        .toList();
        return new ClusterLayout(Files.createTempDirectory("balsa-scenario-"), transport, ports);
    }

    /// The folder of a member. Ids count from 1.
    Path home(long id) {
        return folder.resolve("member-" + id);
    }

    /// Writes the configuration of a member, and returns its process.
    ///
    /// @param more additional configuration, in TOML
    /// @param balsa the command `balsa`, without arguments
    MemberProcess member(int id, String more, List<String> balsa) throws IOException {
        var home = Files.createDirectories(home(id));
        Files.writeString(home.resolve("balsa.toml"), configuration(id, home) + more);
        return new MemberProcess(id, ports.get(id - 1).client, home, balsa);
    }

    private String configuration(int id, Path home) {
        var own = ports.get(id - 1);
        var text =
                new StringBuilder(
                        """
                        [node]
                        node_id = %d
                        listen_addr = "127.0.0.1:%d"
                        data_dir = '%s'

                        [http]
                        port = %d

                        [raft]
                        transport = "%s"
                        check_contracts = true

                        [cluster]
                        name = "scenario"
                        bootstrap = %s
                        expected_voters = %d
                        """
                                .formatted(
                                        id,
                                        own.peer,
                                        home.resolve("data"),
                                        own.client,
                                        transport,
                                        id == 1,
                                        ports.size()));
        IntStream.rangeClosed(1, ports.size())
                .filter(other -> other != id)
                .forEach(other -> text.append(peer(other)));
        return text.toString();
    }

    private String peer(int id) {
        return """

        [[cluster.peers]]
        node_id = %d
        addr = "127.0.0.1:%d"
        """
                .formatted(id, ports.get(id - 1).peer);
    }
}
