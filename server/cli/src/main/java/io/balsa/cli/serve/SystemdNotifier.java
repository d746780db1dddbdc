package io.balsa.cli.serve;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;

/// Reports the state of a service with `Type=notify` to systemd, as `sd_notify(3)` does.
///
/// The JDK has no Unix datagram sockets, so this calls the C library. Netty's native transport has
/// them, but it is missing where `/tmp` is mounted `noexec`, and the service would never start.
///
/// @param socket the variable `NOTIFY_SOCKET`: a path, or `@` and an abstract name; null without
///   systemd
record SystemdNotifier(@Nullable String socket) {
    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;

    static SystemdNotifier ofProcess() {
        return new SystemdNotifier(System.getenv("NOTIFY_SOCKET"));
    }

    /// Sends assignments such as `READY=1`. A failure is only logged, because the member works.
    void send(String... assignments) {
        if (socket == null || socket.isEmpty()) {
            return;
        }
        try (var arena = Arena.ofConfined()) {
            var message = String.join("\n", assignments).getBytes(UTF_8);
            send(arena.allocateFrom(JAVA_BYTE, message), address(socket, arena));
        } catch (IOException failure) {
            LoggerFactory.getLogger(SystemdNotifier.class)
                    .warn("cannot notify systemd at {}: {}", socket, failure.getMessage());
        }
    }

    /// A `sockaddr_un` without padding, which would be part of an abstract name.
    private static MemorySegment address(String socket, Arena arena) {
        var path = socket.replaceFirst("^@", "\0").getBytes(UTF_8);
        var address = arena.allocate(Short.BYTES + (long) path.length, Short.BYTES);
        address.set(JAVA_SHORT, 0, AF_UNIX);
        address.asSlice(Short.BYTES).copyFrom(MemorySegment.ofArray(path));
        return address;
    }

    private static void send(MemorySegment message, MemorySegment address) throws IOException {
        var descriptor = call("socket", JAVA_INT, (int) AF_UNIX, SOCK_DGRAM, 0);
        try {
            call("connect", JAVA_INT, descriptor, address, (int) address.byteSize());
            call("write", JAVA_LONG, descriptor, message, message.byteSize());
        } finally {
            call("close", JAVA_INT, descriptor);
        }
    }

    /// Calls a function that returns a negative number if it fails.
    @SuppressWarnings("restricted")
    static int call(String function, MemoryLayout result, Object... arguments) throws IOException {
        var signature = FunctionDescriptor.of(result);
        for (var argument : arguments) {
            signature = signature.appendArgumentLayouts(layout(argument));
        }
        int returned;
        try {
            var linker = Linker.nativeLinker();
            var handle =
                    linker.downcallHandle(linker.defaultLookup().findOrThrow(function), signature);
            returned = ((Number) handle.invokeWithArguments(arguments)).intValue();
        } catch (Throwable failure) {
            throw new IOException("cannot call %s(): %s".formatted(function, failure), failure);
        }
        if (returned < 0) {
            throw new IOException(function + "() failed");
        }
        return returned;
    }

    private static MemoryLayout layout(Object argument) {
        return switch (argument) {
            case Integer _ -> JAVA_INT;
            case Long _ -> JAVA_LONG;
            default -> ADDRESS;
        };
    }
}
