package io.balsa.tls;

import org.jspecify.annotations.Nullable;

import java.security.GeneralSecurityException;
import java.security.KeyManagementException;
import java.security.SecureRandom;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/// Gives each engine a context of its own, so that no session is resumed, and every handshake
/// verifies the other side's certificate.
///
/// The JDK resumes a session without asking the trust manager, also after the certificate has
/// expired, and can turn resumption off only for a whole JVM.
final class NonResumingContext extends SSLContextSpi {
    private final KeyManager @Nullable [] keys;
    private final TrustManager[] trust;
    private final SecureRandom random = new SecureRandom();

    private NonResumingContext(KeyManager @Nullable [] keys, TrustManager[] trust) {
        this.keys = keys;
        this.trust = trust;
    }

    static SSLContext of(KeyManager @Nullable [] keys, TrustManager[] trust) {
        var contexts = new NonResumingContext(keys, trust);
        var sample = contexts.fresh();
        return new SSLContext(contexts, sample.getProvider(), sample.getProtocol()) {};
    }

    private SSLContext fresh() {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(keys, trust, random);
            return context;
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException("this JVM does not support TLS", broken);
        }
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
            throws KeyManagementException {
        throw new KeyManagementException("already initialized");
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return fresh().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        return fresh().createSSLEngine(host, port);
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return fresh().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return fresh().getServerSocketFactory();
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return fresh().getServerSessionContext();
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return fresh().getClientSessionContext();
    }
}
