package io.balsa.tls.netty;

import java.security.cert.Certificate;
import java.security.cert.CertificateEncodingException;
import java.util.IdentityHashMap;
import java.util.List;

/// The memory of one port for unusual handshakes, and for certificates that no trusted CA vouches
/// for. The JDK shares a certificate that many clients send, so it counts once. Thread-safe.
final class HandshakeMemory {
    /// Bytes of memory per byte of the densest message or certificate.
    static final int FACTOR = 40;

    private final long bytesMax;

    // Guarded by this.
    private final IdentityHashMap<Certificate, Integer> holders = new IdentityHashMap<>();
    private long usedBytes;

    HandshakeMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /// Changes the bytes in use, unless that makes them exceed the limit.
    synchronized boolean add(long bytes) {
        var fits = bytes <= 0 || usedBytes + bytes <= bytesMax;
        usedBytes += fits ? bytes : 0;
        return fits;
    }

    /// Holds certificates, which must be released. Returns false if they exceed the limit.
    synchronized boolean add(List<Certificate> certificates) {
        var before = usedBytes;
        for (var each : certificates) {
            usedBytes += holders.merge(each, 1, Integer::sum) == 1 ? bytes(each) : 0;
        }
        return usedBytes <= Math.max(before, bytesMax);
    }

    synchronized void release(List<Certificate> certificates) {
        for (var each : certificates) {
            var others = holders.compute(each, (same, count) -> count == 1 ? null : count - 1);
            usedBytes -= others == null ? bytes(each) : 0;
        }
    }

    private static long bytes(Certificate certificate) {
        return FACTOR * encodedBytes(certificate);
    }

    static long encodedBytes(Certificate certificate) {
        try {
            return certificate.getEncoded().length;
        } catch (CertificateEncodingException impossible) {
            throw new IllegalStateException("it was received in its encoding", impossible);
        }
    }
}
