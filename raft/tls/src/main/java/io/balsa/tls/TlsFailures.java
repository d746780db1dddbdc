package io.balsa.tls;

import org.jspecify.annotations.Nullable;

import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/// Explains why a TLS handshake failed, from this side's point of view.
public final class TlsFailures {
    /// As the JDK and BoringSSL name an alert that they have received.
    private static final Pattern ALERT =
            Pattern.compile("(?:Received fatal alert: |:(?:SSLV3|TLSV1)_(?:ALERT_)?)(\\w+)");

    private static final String GAVE_UP =
            "it gave up during the TLS handshake, probably after a timeout";

    /// Bounds the walk along the cause chain.
    private static final int DEPTH_MAX = 20;

    private TlsFailures() {}

    /// The explanation, or empty if TLS was not the cause.
    public static Optional<String> explain(Throwable failure) {
        @Nullable Throwable found = null;
        var depth = 0;
        for (var cause = failure;
                cause != null && depth < DEPTH_MAX;
                cause = cause.getCause(), depth++) {
            if (cause instanceof RejectedCertificateException) {
                return Optional.of(String.valueOf(cause.getMessage()));
            } else if (cause instanceof CertificateExpiredException) {
                return Optional.of("its certificate has expired: renew it");
            } else if (cause instanceof CertificateNotYetValidException) {
                return Optional.of(
                        "its certificate is not valid yet: check the clocks of both sides");
            } else if (cause instanceof SSLException
                    || (found != null && cause instanceof CertificateException)) {
                found = cause;
            } else if (String.valueOf(cause.getMessage()).contains("Unexpected plaintext alert")) {
                return Optional.of(GAVE_UP);
            }
        }
        return Optional.ofNullable(found).map(broken -> message("" + broken.getMessage()));
    }

    /// Whether the TLS handshake failed, in which case the other side has received no application
    /// data.
    public static boolean isHandshakeFailure(Throwable failure) {
        var depth = 0;
        for (var cause = failure;
                cause != null && depth < DEPTH_MAX;
                cause = cause.getCause(), depth++) {
            if (cause instanceof SSLHandshakeException) {
                return true;
            }
        }
        return false;
    }

    private static String message(String message) {
        if (message.contains("Empty client certificate chain")
                || message.contains("Empty server certificate chain")
                || message.contains("PEER_DID_NOT_RETURN_A_CERTIFICATE")) {
            return "it presented no certificate";
        } else if (message.contains("BAD_PACKET_LENGTH")) { // Too short to be encrypted: an alert.
            return GAVE_UP;
        } else if (message.contains("UNSUPPORTED_PROTOCOL")) {
            return "it offers none of the allowed TLS versions";
        } else if (message.contains("NO_SHARED_CIPHER")) {
            return "TLS failed: no cipher suites in common";
        } else if (message.contains("not an SSL/TLS record")) {
            return "it does not speak TLS: compare the TLS settings of both sides";
        } else if (message.contains("PKIX path") || message.contains("valid certification path")) {
            return "its certificate is not signed by a trusted CA";
        } else if (message.contains("No subject alternative")
                || message.contains("No name matching")) {
            return "its certificate is not valid for the address that was dialled (%s)"
                    .formatted(message);
        }
        var alert = ALERT.matcher(message);
        return alert.find()
                ? explainAlert(alert.group(1).toLowerCase(Locale.ROOT))
                : "TLS failed: " + message;
    }

    private static String explainAlert(String alert) {
        return switch (alert) {
            case "certificate_required" ->
                    "it requires a client certificate, and none was presented";
            case "bad_certificate",
                    "certificate_unknown",
                    "unknown_ca",
                    "unsupported_certificate" ->
                    "it rejected the presented certificate (%s)".formatted(alert);
            case "certificate_expired" -> "it rejected the presented certificate as expired";
            case "protocol_version" -> "it accepts none of the offered TLS versions";
            default -> "it aborted the TLS handshake (%s)".formatted(alert);
        };
    }
}
