package io.balsa.tls;

import io.balsa.tls.TlsFiles.Part;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Warns that a certificate will expire, or has expired.
///
/// Each certificate gets one warning 30, 7 and 1 days ahead and one at expiry, and one at startup
/// if any of these dates has passed. A short-lived certificate gets no warning during the first two
/// thirds of its lifetime.
final class ExpiryWarnings {
    private static final List<Duration> AHEAD =
            List.of(Duration.ofDays(30), Duration.ofDays(7), Duration.ofDays(1));
    private static final int SHORTEST_PART = 3;
    private static final Logger LOG = LoggerFactory.getLogger(ExpiryWarnings.class);

    private final String name;
    private final Map<CertificateValidity, Integer> logged = new HashMap<>();

    /// @param name what uses the certificates, for log lines
    ExpiryWarnings(String name) {
        this.name = name;
    }

    /// Logs the warnings that are due and were not logged yet.
    void poll(List<CertificateValidity> certificates, Instant now) {
        logged.keySet().retainAll(certificates);
        for (var certificate : certificates) {
            var urgency = urgency(certificate, now);
            var before = logged.put(certificate, urgency);
            if (urgency > (before == null ? 0 : before)) {
                LOG.warn("{}", message(certificate, now));
            }
        }
    }

    /// How many of the warning dates, including the expiry, have passed.
    private static int urgency(CertificateValidity certificate, Instant now) {
        var left = Duration.between(now, certificate.last());
        if (left.isNegative()) {
            return AHEAD.size() + 1;
        }
        var part = certificate.period().dividedBy(SHORTEST_PART);
        return (int)
                AHEAD.stream()
                        .filter(mark -> left.compareTo(mark) <= 0 && left.compareTo(part) <= 0)
                        .count();
    }

    private String message(CertificateValidity certificate, Instant now) {
        var isExpired = now.isAfter(certificate.last());
        var isAuthority = certificate.part() == Part.AUTHORITIES;
        var subject =
                isAuthority
                        ? "the CA %s in %s, trusted by %s,"
                        : "the certificate of %s in %s, presented by %s,";
        var when = isExpired ? "expired at %s" : "expires at %s, in %s";
        var left = left(Duration.between(now, certificate.last()));
        return "%s %s: %s"
                .formatted(
                        subject.formatted(certificate.name(), certificate.file(), name),
                        when.formatted(certificate.last(), left),
                        remedy(isAuthority, isExpired));
    }

    private static String remedy(boolean isAuthority, boolean isExpired) {
        if (isAuthority) {
            return (isExpired ? "certificates that it signed may be rejected; " : "")
                    + "add a new CA to the file, then replace the certificates that the"
                    + " old one signed";
        }
        return isExpired ? "it is rejected until it is renewed" : "renew it";
    }

    private static String left(Duration left) {
        if (left.toDays() >= 2) {
            return left.toDays() + " days";
        }
        return left.toHours() >= 2 ? left.toHours() + " hours" : left.toMinutes() + " minutes";
    }
}
