package io.balsa.scenarios.chaos;

import io.balsa.scenarios.ShellCommand;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/// One network namespace for each member, all connected to one switch in its own namespace. This
/// process is connected to the switch as well, so clients reach members that do not reach each
/// other.
///
/// Names end in the id of this process. Namespaces of processes that no longer exist are deleted.
final class NetworkNamespaces implements AutoCloseable {
    private static final String PREFIX = "balsa-";
    private static final int CLIENT = 254;

    private final long process = ProcessHandle.current().pid();
    private final String host = "balsa" + process;
    private final int members;

    /// The reason why network namespaces cannot be used here; empty if they can.
    static Optional<String> unavailableReason() {
        var name = PREFIX + "try-" + ProcessHandle.current().pid();
        try {
            ShellCommand.run("ip netns add " + name);
            try {
                ShellCommand.run("ip -n " + name + " link add one type veth peer name two");
                ShellCommand.run("ip netns exec " + name + " nft list ruleset");
                ShellCommand.run("ip netns exec " + name + " tc qdisc show");
            } finally {
                ShellCommand.run("ip netns del " + name);
            }
            return Optional.empty();
        } catch (IOException failure) {
            return Optional.of("" + failure.getMessage());
        }
    }

    private NetworkNamespaces(int members) {
        this.members = members;
    }

    static NetworkNamespaces of(int members) throws IOException {
        removeLeftovers();
        var networks = new NetworkNamespaces(members);
        try {
            networks.create();
        } catch (IOException | RuntimeException failure) {
            networks.close();
            throw failure;
        }
        return networks;
    }

    private void create() throws IOException {
        var hub = name(0);
        ShellCommand.run("ip netns add " + hub);
        ShellCommand.run("ip -n " + hub + " link add hub type bridge");
        ShellCommand.run("ip -n " + hub + " link set hub up");
        ShellCommand.run("ip link add " + host + " type veth peer name clients netns " + hub);
        plug("clients");
        ShellCommand.run("ip address add " + address(CLIENT) + "/24 dev " + host);
        ShellCommand.run("ip link set " + host + " up");
        for (var member = 1; member <= members; member++) {
            create(member);
        }
    }

    private void create(int member) throws IOException {
        var name = name(member);
        var port = "port" + member;
        ShellCommand.run("ip netns add " + name);
        ShellCommand.run(
                "ip -n %s link add %s type veth peer name lan netns %s"
                        .formatted(name(0), port, name));
        plug(port);
        ShellCommand.run("ip -n " + name + " address add " + address(member) + "/24 dev lan");
        ShellCommand.run("ip -n " + name + " link set lan up");
        ShellCommand.run("ip -n " + name + " link set lo up");
        filter(member, "add table inet chaos");
        filter(member, "add set inet chaos blocked { type ipv4_addr ; }");
        filter(member, "add chain inet chaos input { type filter hook input priority 0 ; }");
        filter(member, "add rule inet chaos input ip saddr @blocked drop");
    }

    private void plug(String port) throws IOException {
        ShellCommand.run("ip -n " + name(0) + " link set " + port + " master hub");
        ShellCommand.run("ip -n " + name(0) + " link set " + port + " up");
    }

    /// The address of a member, for other members and for clients.
    String address(int member) {
        // This range is reserved for network tests (RFC 2544).
        return "198.18.%d.%d".formatted(process % 250, member);
    }

    /// The beginning of a command that runs in the network of a member.
    List<String> within(int member) {
        // `ip netns exec` would copy all mounts, and keep the other members' disks from unmounting.
        return List.of("nsenter", "--net=/run/netns/" + name(member));
    }

    /// From now on `to` receives nothing from `from`, not even acknowledgements.
    void cut(int from, int to) throws IOException {
        filter(to, "add element inet chaos blocked { " + address(from) + " }");
    }

    /// From now on the member's messages are slow, and some are lost.
    void throttle(int member) throws IOException {
        shape(member, "replace", " tbf rate 512kbit burst 16kb latency 300ms");
    }

    /// Ends all network faults.
    void heal() throws IOException {
        for (var member = 1; member <= members; member++) {
            filter(member, "flush set inet chaos blocked");
            shape(member, "replace", " pfifo");
        }
    }

    private void shape(int member, String verb, String discipline) throws IOException {
        ShellCommand.run(
                "ip netns exec %s tc qdisc %s dev lan root%s"
                        .formatted(name(member), verb, discipline));
    }

    private void filter(int member, String rule) throws IOException {
        ShellCommand.run("ip netns exec " + name(member) + " nft " + rule);
    }

    private String name(int member) {
        return PREFIX + process + "-" + member;
    }

    @Override
    public void close() throws IOException {
        remove(Long.toString(process));
    }

    private static void removeLeftovers() throws IOException {
        for (var line : ShellCommand.run("ip netns list").split("\n", -1)) {
            var parts = line.split("[- ]", -1);
            if (parts.length >= 3 && line.startsWith(PREFIX) && parts[1].matches("\\d+")) {
                if (ProcessHandle.of(Long.parseLong(parts[1])).isEmpty()) {
                    remove(parts[1]);
                }
            }
        }
    }

    /// Deleting a namespace also deletes its network interfaces and their other ends.
    private static void remove(String process) throws IOException {
        for (var line : ShellCommand.run("ip netns list").split("\n", -1)) {
            if (line.startsWith(PREFIX + process + "-")) {
                ShellCommand.run("ip netns del " + line.split(" ", -1)[0]);
            }
        }
    }
}
