package io.balsa.server.kernel.auth;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.Principal;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.function.Predicate;

import javax.naming.NamingException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/// Authenticates clients. Thread-safe.
///
/// A client sends either the token that it obtained with its password, or the admin token, which
/// authenticates it as `root`. Without a token, the common name of its certificate is its user
/// name.
///
/// @param adminToken whether a token is the admin token; null if none is configured
/// @param commonNameIsUser false if certificates only grant access to the port
public record Authenticator(
        UserTokens tokens, @Nullable Predicate<String> adminToken, boolean commonNameIsUser) {
    /// The key under which a TLS session caches the identity of its certificate.
    private static final String SESSION_KEY = "io.balsa.identity";

    private static final Identity ANONYMOUS =
            new Identity(Principal.ANONYMOUS, Identity.Token.NONE, false);
    private static final Principal ROOT = new Principal.User(AuthState.ROOT);

    /// What these credentials prove, given these users.
    ///
    /// @param token null if the client sent none
    /// @param session null without TLS
    /// @param address null for an in-process client
    public Identity identify(
            AuthState state,
            @Nullable String token,
            @Nullable SSLSession session,
            @Nullable SocketAddress address) {
        var byCertificate = session == null ? ANONYMOUS : identify(session);
        if (token == null) {
            return byCertificate;
        }
        var hasCertificate = byCertificate.hasCertificate();
        if (adminToken != null && adminToken.test(token)) {
            return new Identity(ROOT, Identity.Token.ADMIN, hasCertificate);
        }
        try {
            var user = tokens.user(state, token, address);
            return user == null
                    ? new Identity(Principal.ANONYMOUS, Identity.Token.INVALID, hasCertificate)
                    : new Identity(user, Identity.Token.USER, hasCertificate);
        } catch (RequestFailure _) {
            return new Identity(Principal.ANONYMOUS, Identity.Token.UNVERIFIED, hasCertificate);
        }
    }

    private Identity identify(SSLSession session) {
        if (session.getValue(SESSION_KEY) instanceof Identity known) {
            return known;
        }
        Identity identity;
        try {
            var subject = session.getPeerPrincipal().getName();
            identity =
                    new Identity(
                            commonNameIsUser ? user(subject) : Principal.ANONYMOUS,
                            Identity.Token.NONE,
                            true);
        } catch (SSLPeerUnverifiedException _) {
            identity = ANONYMOUS;
        }
        session.putValue(SESSION_KEY, identity);
        return identity;
    }

    /// The user that a certificate's subject (RFC 2253) names, provided that it has exactly one
    /// common name. Implementations disagree on which of several counts, and the CA may have
    /// validated a different one.
    static Principal user(String subject) {
        var names = new ArrayList<Object>();
        try {
            for (var part : new LdapName(subject).getRdns()) {
                var values = part.toAttributes().get("CN");
                for (var i = 0; values != null && i < values.size(); i++) {
                    names.add(values.get(i));
                }
            }
        } catch (NamingException _) {
            return Principal.ANONYMOUS;
        }
        return names.size() == 1 && names.getFirst() instanceof String name && !name.isEmpty()
                ? new Principal.User(name)
                : Principal.ANONYMOUS;
    }

    /// The result of authenticating a client.
    ///
    /// @param token the kind of token that it sent
    /// @param hasCertificate whether it presented a certificate that TLS verified
    public record Identity(Principal principal, Token token, boolean hasCertificate) {

        /// The kinds of token that a request can carry.
        public enum Token {
            NONE,
            USER,
            ADMIN,

            /// Malformed, forged, expired or revoked, or too new for a lagging member.
            INVALID,

            /// Not verified, because too many forged tokens have just come from the client's
            /// network.
            UNVERIFIED
        }
    }

    /// Who may administer the cluster while authentication is disabled: clients with the admin
    /// token or a trusted certificate, or every client if neither is configured. While
    /// authentication is enabled, only the `root` role counts.
    ///
    /// @param hasToken whether `admin.token_file` is set
    /// @param admitsCertificates whether `admin.client_cert_auth` is set
    public record AdminPolicy(boolean hasToken, boolean admitsCertificates) {

        /// Why the client may not administer the cluster, and which credentials to send; null if it
        /// may.
        public @Nullable RequestFailure rejection(Identity client) {
            if ((!hasToken && !admitsCertificates)
                    || client.token() == Identity.Token.ADMIN
                    || (admitsCertificates && client.hasCertificate())) {
                return null;
            }
            var remedies = new ArrayList<String>();
            if (hasToken) {
                remedies.add(
                        "send \"Authorization: Bearer TOKEN\" with the token in admin.token_file");
            }
            if (admitsCertificates) {
                remedies.add("present a client certificate signed by tls.trusted_ca_file");
            }
            var problem =
                    hasToken && client.token() != Identity.Token.NONE
                            ? "invalid admin token: "
                            : "this operation requires admin credentials: ";
            return RequestFailure.rejected(
                    Reason.UNAUTHENTICATED, problem + String.join(", or ", remedies));
        }
    }
}
