package io.balsa.simulator;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.world.World;
import io.grpc.Status;

import java.util.Objects;
import java.util.regex.Pattern;

/// Adds one gRPC call to the story: what the client sends, and what it is told.
final class CallNarrator implements CallObserver {
    /// What the lines about calls begin with, which sets them apart from the faults.
    static final String INDENT = "    ";

    private static final int CHARACTERS_MAX = 160;
    private static final Pattern HEADER = Pattern.compile("header \\{[^}]*?(revision: \\d+)[^}]*}");
    private static final Pattern ESCAPES = Pattern.compile("(\\\\\\d{3}.?){8,}");

    private final World world;
    private final String client;
    private final String member;
    private final String method;

    CallNarrator(SimulatedCluster cluster, CallObserver.Start call) {
        this.world = cluster.world();
        this.client = call.client();
        this.member = Objects.toString(cluster.memberAt(call.address()), call.address());
        this.method = call.method().substring(call.method().indexOf('/') + 1);
    }

    @Override
    public void onRequest(Object request) {
        narrate("%s -> %s  %s %s".formatted(client, member, method, text(request)));
    }

    @Override
    public void onReceived(Object response) {
        narrate("%s <- %s  %s %s".formatted(client, member, method, text(response)));
    }

    @Override
    public void onClose(Status status) {
        if (!status.isOk()) {
            var reason = status.getDescription() == null ? "" : ": " + status.getDescription();
            narrate(
                    "%s <- %s  %s fails with %s%s"
                            .formatted(client, member, method, status.getCode(), reason));
        }
    }

    private void narrate(String line) {
        var end = Math.min(line.length(), CHARACTERS_MAX);
        world.narrate(() -> INDENT + line.substring(0, end) + (end < line.length() ? "…" : ""));
    }

    private static String text(Object message) {
        var text =
                message instanceof Message protobuf
                        ? TextFormat.printer().emittingSingleLine(true).printToString(protobuf)
                        : message.toString();
        return ESCAPES.matcher(HEADER.matcher(text).replaceAll("$1")).replaceAll("…").strip();
    }
}
