package io.balsa.raft.http;

import io.balsa.raft.transport.protocol.ConnectionPreface;
import io.balsa.raft.transport.protocol.ProtocolDetector;
import io.netty.buffer.ByteBuf;

/// Accepts every connection that begins with an HTTP method, so that errors can be reported in
/// HTTP.
final class HttpDetector implements ProtocolDetector {
    @Override
    public Verdict detect(ByteBuf received) {
        var verdict = ConnectionPreface.HTTP.detectMember(received);
        if (verdict != null) {
            return verdict;
        }
        var first = received.getByte(received.readerIndex());
        return first >= 'A' && first <= 'Z'
                ? new Verdict.Accepted()
                : ConnectionPreface.HTTP.detect(received);
    }
}
