package io.balsa.tls.netty;

import io.balsa.tls.Credentials;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCachingX509KeyManagerFactory;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.KeyManagerFactoryWrapper;
import io.netty.internal.tcnative.SSL;

import org.jspecify.annotations.Nullable;

import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.util.List;
import java.util.Set;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/// TLS through BoringSSL, if `netty-tcnative-boringssl-static` for this platform is on the class
/// path. It is fast from the first handshake, because it needs no JIT compilation. Certificates are
/// verified by the same code as with the JDK.
final class BoringSsl {
    private static final Set<Integer> CURVE_BITS = Set.of(256, 384);

    /// A bit of the key usage (RFC 5280 §4.2.1.3).
    private static final int DIGITAL_SIGNATURE = 0;

    private BoringSsl() {}

    /// Whether it is available, and supports these certificates and cipher suites.
    static boolean supports(Credentials.Current credentials, List<String> cipherSuites) {
        return credentials.presented().stream().allMatch(BoringSsl::supports)
                && OpenSsl.isAvailable()
                && cipherSuites.stream().allMatch(OpenSsl::isCipherSuiteAvailable);
    }

    /// Unlike the JDK and Go, it takes no signature from an Ed25519 or P-521 key, nor from one
    /// whose usage lacks signatures.
    static boolean supports(Certificate leaf) {
        var usage = ((X509Certificate) leaf).getKeyUsage();
        var isUsual =
                leaf.getPublicKey() instanceof ECPublicKey key
                        ? CURVE_BITS.contains(key.getParams().getCurve().getField().getFieldSize())
                        : leaf.getPublicKey().getAlgorithm().equals("RSA");
        return isUsual && (usage == null || usage[DIGITAL_SIGNATURE]);
    }

    /// Whether the protocol has failed, rather than the connection or a check of the certificate.
    static boolean hasGivenUp(Throwable failure) {
        return String.valueOf(failure.getMessage()).contains(":OPENSSL_internal:");
    }

    /// @param credentials must have keys, unless this is a client
    static SslContextBuilder builder(Credentials.Current credentials, boolean isClient) {
        // Otherwise, every handshake parses the private key.
        @Nullable OpenSslCachingX509KeyManagerFactory keys =
                credentials.keys() == null
                        ? null
                        : new OpenSslCachingX509KeyManagerFactory(
                                new KeyManagerFactoryWrapper(credentials.keys()));
        var builder =
                isClient
                        ? SslContextBuilder.forClient().keyManager(keys)
                        : SslContextBuilder.forServer(keys);
        return builder.sslProvider(SslProvider.OPENSSL).trustManager(credentials.trust());
    }

    /// Null if BoringSSL rejects the configuration. The context caches no sessions.
    static @Nullable SslContext build(SslContextBuilder builder) {
        try {
            var context = builder.build();
            ((OpenSslSessionContext) context.sessionContext()).setSessionCacheEnabled(false);
            return context;
        } catch (SSLException rejected) {
            return null;
        }
    }

    /// Netty turns tickets on for each engine, and can only be told not to for a whole JVM.
    static SSLEngine withoutTickets(SSLEngine engine) {
        SSL.setOptions(((ReferenceCountedOpenSslEngine) engine).sslPointer(), SSL.SSL_OP_NO_TICKET);
        return engine;
    }
}
