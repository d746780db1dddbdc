package io.balsa.server.service.auth;

import io.balsa.server.service.request.FailureCategory;
import io.balsa.server.service.request.RequestFailure;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;

/// Who may change the cluster while authentication is disabled: clients with the admin token or
/// with a trusted certificate, or every client if neither is configured. While authentication is
/// enabled, only the role `root` counts.
///
/// @param hasToken is `admin.token_file` set?
/// @param admitsCertificates is `admin.client_cert_auth` set?
public record AdminPolicy(boolean hasToken, boolean admitsCertificates) {

    /// Why the client may not change the cluster, and what to send instead; null if it may.
    public @Nullable RequestFailure refusal(Identity client) {
        if ((!hasToken && !admitsCertificates)
                || client.token() == Identity.Token.ADMIN
                || (admitsCertificates && client.hasCertificate())) {
            return null;
        }
        var ways = new ArrayList<String>();
        if (hasToken) {
            ways.add("send \"Authorization: Bearer TOKEN\" with the token in admin.token_file");
        }
        if (admitsCertificates) {
            ways.add("show a client certificate that tls.trusted_ca_file has signed");
        }
        var problem =
                hasToken && client.token() != Identity.Token.NONE
                        ? "this is not the admin token: "
                        : "this changes the cluster and needs permission: ";
        return RequestFailure.refused(
                FailureCategory.UNAUTHENTICATED, problem + String.join(", or ", ways));
    }
}
