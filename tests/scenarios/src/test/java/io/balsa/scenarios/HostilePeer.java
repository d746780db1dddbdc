package io.balsa.scenarios;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// An attacker on the TCP port for members. It is written from docs/internals/peer-tcp.md alone and
/// needs no class of Balsa, so `java HostilePeer.java` runs it.
///
///     heartbeat TERM FROM:TO:PORT...   tells members that FROM leads that term
///     forge TEXT FROM:TO:PORT...       tells members that FROM is reached at TEXT
///     hold PLACES PORT...              takes so many places at each port, again and again, until
///                                      nobody can write to its input any more
final class HostilePeer {
    private static final byte[] OPENING = "BALSA/1\n".getBytes(US_ASCII);
    private static final Pattern CLUSTER = Pattern.compile("of cluster ([0-9a-f]{16})");
    private static final int PATIENCE_MILLIS = 60_000;
    private static final long PAUSE_NANOS = 10_000_000;

    private static final int VARINT = 0;
    private static final int FIXED64 = 1;
    private static final int BYTES = 2;
    private static final int FIXED32 = 5;

    private HostilePeer() {}

    /// Prints the answer of each member on a line, and an empty line if the member accepts the
    /// connection.
    public static void main(String[] arguments) throws IOException {
        var what = arguments[1];
        var targets = List.of(arguments).subList(2, arguments.length);
        if (arguments[0].equals("hold")) {
            hold(Integer.parseInt(what), targets);
            return;
        }
        for (var target : targets) {
            var parts = target.split(":", 3);
            var from = Long.parseLong(parts[0]);
            var to = Long.parseLong(parts[1]);
            var port = Integer.parseInt(parts[2]);
            var cluster = clusterOf(port, from, to);
            System.out.println(
                    arguments[0].equals("forge")
                            ? say(port, hello(cluster, from, to, what))
                            : say(
                                    port,
                                    hello(cluster, from, to, ""),
                                    heartbeat(Long.parseLong(what)),
                                    ping()));
        }
    }

    /// Asks for the cluster's id, which a member includes when it refuses a connection.
    private static long clusterOf(int port, long from, long to) throws IOException {
        var told = CLUSTER.matcher(say(port, hello(0, from, to, "")));
        var cluster = 0L;
        while (told.find()) {
            cluster = Long.parseUnsignedLong(told.group(1), 16);
        }
        return cluster;
    }

    private static String say(int port, byte[]... frames) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            var out = socket.getOutputStream();
            out.write(OPENING);
            for (var frame : frames) {
                out.write(ByteBuffer.allocate(Integer.BYTES).putInt(frame.length).array());
                out.write(frame);
            }
            return farewell(new DataInputStream(socket.getInputStream()));
        } catch (SocketException gone) {
            return "" + gone.getMessage();
        }
    }

    /// The reason with which the member closes the connection; empty when it answers the ping after
    /// everything else.
    private static String farewell(DataInputStream in) throws IOException {
        try {
            in.readNBytes(OPENING.length);
            while (true) {
                var head = in.readInt();
                var record = in.readNBytes(head & Integer.MAX_VALUE);
                if (head < 0) {
                    return new String(record, UTF_8);
                }
                if (record[0] == (2 << 3 | VARINT)) {
                    return "";
                }
            }
        } catch (EOFException _) {
            return "it closed the connection";
        }
    }

    private static void hold(int places, List<String> ports) throws IOException {
        for (var port : ports) {
            Thread.ofPlatform().daemon().start(() -> hold(places, Integer.parseInt(port)));
        }
        System.out.println("holds");
        while (System.in.read() >= 0) {
            // The process that started this one still runs.
        }
    }

    /// Opens one connection after the other, and closes the oldest.
    private static void hold(int places, int port) {
        var held = new ArrayDeque<Socket>();
        while (true) {
            try {
                held.add(new Socket(InetAddress.getLoopbackAddress(), port));
                if (held.size() > places) {
                    held.remove().close();
                }
            } catch (IOException _) {
                held.clear(); // The member is down.
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    // ---- Frames: protobuf, and a checksum (transport.proto) ----

    private static byte[] hello(long cluster, long from, long to, String address) {
        var hello = new ByteArrayOutputStream();
        number(hello, 1, 1);
        hello.write(2 << 3 | FIXED64);
        hello.writeBytes(littleEndian(Long.BYTES).putLong(cluster).array());
        number(hello, 3, from);
        number(hello, 4, to);
        number(hello, 5, 1);
        bytes(hello, 6, address.getBytes(UTF_8));
        return frame(1, hello.toByteArray());
    }

    private static byte[] ping() {
        var frame = new ByteArrayOutputStream();
        number(frame, 2, 1);
        return checked(frame);
    }

    private static byte[] heartbeat(long term) {
        var heartbeat = new ByteArrayOutputStream();
        number(heartbeat, 1, term);
        var envelope = new ByteArrayOutputStream();
        number(envelope, 1, 1);
        bytes(envelope, 9, heartbeat.toByteArray());
        return frame(3, envelope.toByteArray());
    }

    private static byte[] frame(int field, byte[] content) {
        var frame = new ByteArrayOutputStream();
        bytes(frame, field, content);
        return checked(frame);
    }

    private static byte[] checked(ByteArrayOutputStream frame) {
        var checksum = new CRC32C();
        checksum.update(frame.toByteArray());
        frame.write(15 << 3 | FIXED32);
        frame.writeBytes(littleEndian(Integer.BYTES).putInt((int) checksum.getValue()).array());
        return frame.toByteArray();
    }

    private static ByteBuffer littleEndian(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static void number(ByteArrayOutputStream out, int field, long value) {
        out.write(field << 3 | VARINT);
        varint(out, value);
    }

    private static void bytes(ByteArrayOutputStream out, int field, byte[] content) {
        out.write(field << 3 | BYTES);
        varint(out, content.length);
        out.writeBytes(content);
    }

    private static void varint(ByteArrayOutputStream out, long value) {
        var rest = value;
        while ((rest & ~0x7FL) != 0) {
            out.write((int) ((rest & 0x7F) | 0x80));
            rest >>>= 7;
        }
        out.write((int) rest);
    }
}
