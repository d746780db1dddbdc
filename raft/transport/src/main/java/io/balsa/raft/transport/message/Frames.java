package io.balsa.raft.transport.message;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;

import io.balsa.raft.transport.protocol.FrameChecksum;
import io.balsa.raft.transport.protocol.MalformedFrame;
import io.balsa.raft.transport.protocol.OutboundFrame;
import io.balsa.raft.transport.v1.Wire.Frame;
import io.balsa.raft.transport.v1.Wire.Hello;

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
