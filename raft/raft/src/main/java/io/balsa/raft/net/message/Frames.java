package io.balsa.raft.net.message;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;

import io.balsa.raft.net.protocol.FrameChecksum;
import io.balsa.raft.net.protocol.MalformedFrame;
import io.balsa.raft.net.protocol.OutboundFrame;
import io.balsa.raft.transport.v1.Wire.Frame;
import io.balsa.raft.transport.v1.Wire.Hello;

import java.io.IOException;
import java.util.List;

/// Creates frames without messages, and parses received frames.
public final class Frames {
    private Frames() {}

    public static OutboundFrame hello(Hello hello) {
        return bare(Frame.newBuilder().setHello(hello));
    }

    public static OutboundFrame ping(long ping) {
        return bare(Frame.newBuilder().setPing(ping));
    }

    public static OutboundFrame bare(Frame.Builder frame) {
        return new OutboundFrame(frame.build(), List.of());
    }

    /// Parses the handshake with which a frame begins. The checksum is not known yet.
    public static Hello parseHello(byte[] start) throws MalformedFrame {
        try {
            var input = CodedInputStream.newInstance(start);
            MalformedFrame.require(
                    WireFormat.getTagFieldNumber(input.readTag()) == Frame.HELLO_FIELD_NUMBER,
                    "a large frame begins with its handshake");
            return Hello.parseFrom(input.readBytes());
        } catch (IOException e) {
            throw new MalformedFrame("cannot parse the handshake", e);
        }
    }

    /// Parses a frame. Its payloads alias `bytes`, which must not be modified afterwards.
    public static Frame parse(byte[] bytes) throws MalformedFrame {
        FrameChecksum.verify(bytes);
        try {
            var input = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
            input.enableAliasing(true);
            return Frame.parser().parseFrom(input);
        } catch (InvalidProtocolBufferException e) {
            throw new MalformedFrame("cannot parse the frame", e);
        }
    }
}
