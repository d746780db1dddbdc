package io.balsa.scenarios.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Attributes;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder.LocalSocketPicker;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The main class of the hostile user, which [AttackerProcess] starts and controls.
///
/// Its arguments are the attacks and the client ports, the leader's first. Lines of input start and
/// stop the attacks in turn, and each is confirmed with [#DONE]. It exits when its input ends.
final class Attacker {
    static final String DONE = "done";
    static final String SUMMARY = "summary: ";
    static final String VIOLATION = "violation: ";

    private final List<Integer> ports;
    private final InetAddress source = chooseSource();
    private final Map<User, String> tokens = new ConcurrentHashMap<>();

    private Attacker(List<Integer> ports) {
        this.ports = ports;
    }

    static void main(String[] arguments) throws IOException, InterruptedException {
        var attacker =
                new Attacker(Arrays.stream(arguments).skip(1).map(Integer::valueOf).toList());
        // Before any guessing, after which logins from this address may be rejected.
        List.of(User.HOSTILE, User.READER).forEach(attacker::token);
        System.out.println(DONE);
        var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        while (input.readLine() != null) {
            var runs = new EnumMap<Attack, AttackRun>(Attack.class);
            for (var attack : Attack.parse(arguments[0])) {
                attack.start(runs.computeIfAbsent(attack, _ -> new AttackRun(attacker)));
            }
            System.out.println(DONE);
            var _ = input.readLine();
            runs.values().forEach(AttackRun::stop);
            for (var run : runs.values()) {
                run.awaitStopped();
            }
            runs.forEach(Attacker::report);
            System.out.println(DONE);
        }
    }

    List<Integer> ports() {
        return ports;
    }

    InetAddress source() {
        return source;
    }

    /// A token, which all members accept.
    String token(User user) {
        return tokens.computeIfAbsent(user, this::logIn);
    }

    ManagedChannel connect(int member) {
        return Rpc.channel(ports.get(member))
                .localSocketPicker(
                        new LocalSocketPicker() {
                            @Override
                            public SocketAddress createSocketAddress(
                                    SocketAddress remote, Attributes attributes) {
                                return new InetSocketAddress(source, 0);
                            }
                        })
                .build();
    }

    private String logIn(User user) {
        var channel = connect(0);
        try {
            return user.logIn(channel);
        } finally {
            channel.shutdownNow();
        }
    }

    private static void report(Attack attack, AttackRun run) {
        System.out.printf("%s%-20s %s%n", SUMMARY, attack.label(), run.summary());
        for (var violation : run.violations()) {
            System.out.printf("%s%s: %s%n", VIOLATION, attack.label(), violation);
        }
    }

    /// The attacker simulates another machine, so it has another address than the honest user where
    /// the loopback interface has several, as on Linux.
    private static InetAddress chooseSource() {
        var other = InetAddress.ofLiteral("127.0.0.2");
        try (var socket = new Socket()) {
            socket.bind(new InetSocketAddress(other, 0));
            return other;
        } catch (IOException _) {
            return InetAddress.getLoopbackAddress();
        }
    }
}
