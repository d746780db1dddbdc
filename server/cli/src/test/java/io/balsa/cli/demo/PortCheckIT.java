package io.balsa.cli.demo;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.cli.demo.DemoCommand.PortCheck;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;

class PortCheckIT {
    @Test
    void namesThePortInUseAndTheOptionThatChangesIt() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var used = socket.getLocalPort();

            assertThatThrownBy(() -> PortCheck.requireFree(List.of(used), List.of()))
                    .hasMessageStartingWith(
                            "%d in use: choose others, such as --client-ports ".formatted(used));
        }
    }

    @Test
    void rejectsADuplicatePort() {
        assertThatThrownBy(() -> PortCheck.requireFree(List.of(7), List.of(7)))
                .hasMessage("--client-ports and --peer-ports list a port twice");
    }

    @Test
    void rejectsAPortOutOfRange() {
        assertThatThrownBy(() -> PortCheck.requireFree(List.of(1), List.of(70_000)))
                .hasMessage("--peer-ports must be 1 to 65535, not 70000");
    }
}
