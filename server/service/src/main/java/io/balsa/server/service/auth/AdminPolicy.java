package io.balsa.server.service.auth;

import io.balsa.server.service.request.RequestFailure;
import io.balsa.wire.v1.Reason;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;

/// Who may administer the cluster while authentication is disabled: clients with the admin token or
/// a trusted certificate, or every client if neither is configured. While authentication is
/// enabled, only the `root` role counts.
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
            remedies.add("send \"Authorization: Bearer TOKEN\" with the token in admin.token_file");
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
