package io.balsa.raft.net.tcp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.raft.net.protocol.OutboundFrame;
import io.balsa.raft.transport.v1.Wire.Frame;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/// Connects to a transport, sends anything that a test wants to, and reads the records that come
/// back.
final class RawTcpConnection implements AutoCloseable {
    static final byte[] PREFACE = "BALSA/1\n".getBytes(US_ASCII);
    private static final int TIMEOUT_MILLIS = 60_000;

    private final Socket socket;
    private final DataInputStream in;

    RawTcpConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        in = new DataInputStream(socket.getInputStream());
    }

    void say(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    void say(String words) throws IOException {
        say(words.getBytes(US_ASCII));
    }

    void open() throws IOException {
        say(PREFACE);
    }

    void send(Frame frame) throws IOException {
        say(record(frame));
    }

    /// A frame with its length and checksum, as it is sent.
    static byte[] record(Frame frame) {
        var bytes = new OutboundFrame(frame, List.of()).toByteArray();
        return ByteBuffer.allocate(Integer.BYTES + bytes.length)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    void awaitPreface() throws IOException {
        var said = in.readNBytes(PREFACE.length);
        if (!Arrays.equals(said, PREFACE)) {
            throw new IOException("it begins with " + Arrays.toString(said));
        }
    }

    Frame awaitFrame() throws IOException {
        return Frame.parseFrom(in.readNBytes(in.readInt()));
    }

    /// The reason with which the other side closes the connection. Waits until it is closed.
    String awaitCloseMessage() throws IOException {
        var head = in.readInt();
        if (head >= 0) {
            throw new IOException("a frame of " + head + " bytes");
        }
        in.skipNBytes(1);
        var words = new String(in.readNBytes((head & Integer.MAX_VALUE) - 1), UTF_8);
        awaitEnd();
        return words;
    }

    /// Everything that arrives until the connection is closed.
    String awaitEnd() throws IOException {
        return new String(in.readAllBytes(), US_ASCII);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
