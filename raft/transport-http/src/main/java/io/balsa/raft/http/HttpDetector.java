package io.balsa.raft.http;

import io.balsa.raft.transport.protocol.ConnectionPreface;
import io.balsa.raft.transport.protocol.ProtocolDetector;
import io.netty.buffer.ByteBuf;

/// Accepts every connection that begins with an HTTP method, so that errors can be reported in
/// HTTP.
final class HttpDetector implements ProtocolDetector {
    @Override
    public Verdict judge(ByteBuf heard) {
        var verdict = ConnectionPreface.HTTP.judgeMember(heard);
        if (verdict != null) {
            return verdict;
        }
        var first = heard.getByte(heard.readerIndex());
        return first >= 'A' && first <= 'Z'
                ? new Verdict.Accepted()
                : ConnectionPreface.HTTP.judge(heard);
    }
}
