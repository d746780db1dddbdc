package io.balsa.tls;

import java.security.cert.CertificateException;

/// A certificate is rejected for a reason other than an unknown CA, which [TlsFailures] reports.
final class RejectedCertificateException extends CertificateException {
    private static final long serialVersionUID = 1;

    /// @param reason completes a sentence about the certificate, such as "is revoked"
    RejectedCertificateException(String reason) {
        super("its certificate " + reason);
    }
}
