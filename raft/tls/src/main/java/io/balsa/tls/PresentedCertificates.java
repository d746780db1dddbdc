package io.balsa.tls;

import io.balsa.tls.TlsFiles.Part;

import org.jspecify.annotations.Nullable;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/// Always presents the configured certificate chain. The JDK's key manager presents nothing if it
/// considers the certificate unsuitable, so the other side could not report why it rejects it.
final class PresentedCertificates extends X509ExtendedKeyManager {
    private static final String INBOUND = "inbound";
    private static final String OUTBOUND = "outbound";

    /// A certificate chain and its key.
    ///
    /// @param part the file of the chain
    record KeyedChain(Part part, List<X509Certificate> chain, PrivateKey key) {}

    private final KeyedChain inbound;
    private final KeyedChain outbound;

    PresentedCertificates(KeyedChain inbound, KeyedChain outbound) {
        this.inbound = inbound;
        this.outbound = outbound;
    }

    /// What is presented as a server.
    KeyedChain inbound() {
        return inbound;
    }

    /// What is presented as a client.
    KeyedChain outbound() {
        return outbound;
    }

    /// Both, or one if they are the same.
    List<KeyedChain> all() {
        return Stream.of(inbound, outbound).distinct().toList();
    }

    private KeyedChain named(String alias) {
        return alias.equals(INBOUND) ? inbound : outbound;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return named(alias).chain.toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return named(alias).key;
    }

    @Override
    public String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return OUTBOUND;
    }

    @Override
    public String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return INBOUND;
    }

    @Override
    public String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return OUTBOUND;
    }

    @Override
    public String chooseServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return INBOUND;
    }

    @Override
    public String[] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {OUTBOUND};
    }

    @Override
    public String[] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return new String[] {INBOUND};
    }
}
