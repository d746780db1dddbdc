package io.balsa.server.net.grpc;

import io.grpc.InternalMetadata;
import io.grpc.Metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/// Counts calls by the version that etcd's Go client sends in the header `client-api-version`.
///
/// Only 3.0 to 3.9 are told apart, so that clients cannot create series.
public final class ClientVersions {
    private static final int UNKNOWN = 10;

    private static final Metadata.Key<Integer> MINOR =
            InternalMetadata.keyOf("client-api-version", new MinorVersion());

    private final List<LongAdder> unary = counters();
    private final List<LongAdder> streams = counters();

    /// The calls of one kind.
    ///
    /// @param version such as `3.7`, or `unknown`
    public record Count(String version, boolean isUnary, long calls) {}

    /// Reads the header's bytes in place, where a public marshaller would get a new string.
    private static final class MinorVersion
            implements InternalMetadata.TrustedAsciiMarshaller<Integer> {
        @Override
        public Integer parseAsciiString(byte[] text) {
            var isKnown = text.length == 3 && text[0] == '3' && text[1] == '.';
            return isKnown && text[2] >= '0' && text[2] <= '9' ? text[2] - '0' : UNKNOWN;
        }

        @Override
        public byte[] toAsciiString(Integer minor) {
            return new byte[] {'3', '.', (byte) ('0' + minor)};
        }
    }

    private static List<LongAdder> counters() {
        return Stream.generate(LongAdder::new).limit(UNKNOWN + 1).toList();
    }

    /// The version in these headers, for [#count].
    static int of(Metadata headers) {
        var minor = headers.get(MINOR);
        return minor == null ? UNKNOWN : minor;
    }

    void count(int version, boolean isUnary) {
        (isUnary ? unary : streams).get(version).increment();
    }

    /// The kinds of calls that have occurred.
    public List<Count> counts() {
        var counts = new ArrayList<Count>();
        for (var minor = 0; minor <= UNKNOWN; minor++) {
            var version = minor == UNKNOWN ? "unknown" : "3." + minor;
            counts.add(new Count(version, true, unary.get(minor).sum()));
            counts.add(new Count(version, false, streams.get(minor).sum()));
        }
        counts.removeIf(count -> count.calls == 0);
        return counts;
    }
}
