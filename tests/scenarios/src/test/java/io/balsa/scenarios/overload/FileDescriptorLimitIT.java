package io.balsa.scenarios.overload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.scenarios.Cluster;
import io.balsa.scenarios.MemberCommand;
import io.balsa.scenarios.MemberProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

@Tag("nightly")
class FileDescriptorLimitIT {
    private static final int OPEN_FILES_MAX = 400;
    private static final int IDLE_CONNECTIONS = 600;

    @RegisterExtension private final Cluster cluster = new Cluster();

    @Test
    void aMemberSurvivesMoreIdleConnectionsThanItHasFileDescriptors() throws Exception {
        var limit = "ulimit -n %d && exec \"$@\"".formatted(OPEN_FILES_MAX);
        var command = new ArrayList<>(List.of("sh", "-c", limit, "sh"));
        command.addAll(MemberCommand.words());
        cluster.start(1, it -> it.useCommand(command));
        var member = cluster.member(1);
        cluster.put(member, "key", "before");
        cluster.awaitLog(member, "the open file limit is");

        var idle = new ArrayList<Socket>();
        for (var i = 0; i < IDLE_CONNECTIONS; i++) {
            idle.add(openIdleConnection(member));
        }
        cluster.put(member, "key", "meanwhile");
        SECONDS.sleep(1);
        member.requireRunning();

        for (var socket : idle) {
            socket.close();
        }
        cluster.put(member, "key", "after");
    }

    private Socket openIdleConnection(MemberProcess member) {
        var socket = new Socket();
        cluster.closeAfterTest(socket);
        try {
            socket.connect(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), member.clientPort()));
            socket.getOutputStream()
                    .write("GET /healthz HTTP/1.1\r\nHost: a\r\n\r\n".getBytes(UTF_8));
        } catch (IOException _) {
            // The member closes connections to stay below its limit.
        }
        return socket;
    }
}
