package io.balsa.scenarios.hostile;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.scenarios.MemberProcess;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// An attacker on the TCP peer port of one member. It follows docs/internals/peer-tcp.md, and
/// shares no code with Balsa's transport.
final class HostilePeer {
    private static final byte[] PREFACE = "BALSA/1\n".getBytes(US_ASCII);
    private static final Pattern CLUSTER = Pattern.compile("of cluster ([0-9a-f]{16})");
    private static final int TIMEOUT_MILLIS = 60_000;

    private static final int VARINT = 0;
    private static final int FIXED64 = 1;
    private static final int BYTES = 2;
    private static final int FIXED32 = 5;

    private final int port;
    private final long target;

    HostilePeer(MemberProcess member) {
        port = member.peerPort();
        target = member.id();
    }

    /// Claims that `from` leads `term`. Returns why the member disconnected; empty if it did not.
    String sendHeartbeat(long from, long term) throws IOException {
        return send(hello(clusterId(from), from, target, ""), heartbeat(term), ping());
    }

    /// Claims that `from` is at `address`. Returns why the member disconnected.
    String advertise(long from, String address) throws IOException {
        return send(hello(clusterId(from), from, target, address));
    }

    /// Learns the cluster id from the message with which the member rejects a wrong one.
    private long clusterId(long from) throws IOException {
        var ids = CLUSTER.matcher(send(hello(0, from, target, "")));
        var cluster = 0L;
        while (ids.find()) {
            cluster = Long.parseUnsignedLong(ids.group(1), 16);
        }
        return cluster;
    }

    private String send(byte[]... frames) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            var out = socket.getOutputStream();
            out.write(PREFACE);
            for (var frame : frames) {
                out.write(ByteBuffer.allocate(Integer.BYTES).putInt(frame.length).array());
                out.write(frame);
            }
            return readCloseReason(new DataInputStream(socket.getInputStream()));
        } catch (SocketException reset) {
            return "" + reset.getMessage();
        }
    }

    /// The reason with which the member closes the connection; empty if it responds to the final
    /// ping.
    private static String readCloseReason(DataInputStream in) throws IOException {
        try {
            in.readNBytes(PREFACE.length);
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
