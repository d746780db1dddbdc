package io.balsa.tls;

import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraintValidatorException;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PKIXNameConstraintValidator;
import org.jspecify.annotations.Nullable;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Applies the name constraints of a CA (RFC 5280 §4.2.1.10) to subject alternative names, and not
/// to common names. Like [TraditionalKeys], it loads Bouncy Castle only when it is needed.
final class ConstrainedNames {
    private static final Set<Integer> KINDS =
            Set.of(
                    GeneralName.dNSName,
                    GeneralName.iPAddress,
                    GeneralName.rfc822Name,
                    GeneralName.uniformResourceIdentifier);

    private ConstrainedNames() {}

    /// Whether the constraints, an encoded extension, permit all names of the certificates.
    static boolean permit(byte[] extension, boolean isCritical, List<X509Certificate> certificates)
            throws CertificateParsingException {
        try {
            var constraints = NameConstraints.getInstance(content(extension));
            var permitted = list(constraints.getPermittedSubtrees());
            var excluded = list(constraints.getExcludedSubtrees());
            var validator = new PKIXNameConstraintValidator();
            validator.intersectPermittedSubtree(permitted.toArray(GeneralSubtree[]::new));
            excluded.forEach(validator::addExcludedSubtree);
            for (var certificate : certificates) {
                var names = certificate.getExtensionValue(Extension.subjectAlternativeName.getId());
                if (names != null) {
                    for (var name : GeneralNames.getInstance(content(names)).getNames()) {
                        validator.checkPermitted(name);
                        validator.checkExcluded(name);
                    }
                }
                var hosts = CertificateNames.of(certificate);
                if (excluded.stream().anyMatch(subtree -> covers(hosts, subtree.getBase()))) {
                    return false;
                }
            }
            return !isCritical
                    || Stream.concat(permitted.stream(), excluded.stream())
                            .allMatch(subtree -> KINDS.contains(subtree.getBase().getTagNo()));
        } catch (NameConstraintValidatorException
                | IllegalArgumentException
                | IllegalStateException violatedOrMalformed) {
            return false;
        }
    }

    /// A wildcard may cover an excluded host, and an empty name excludes all.
    private static boolean covers(CertificateNames names, GeneralName excluded) {
        var host = excluded.getName().toString();
        return excluded.getTagNo() == GeneralName.dNSName
                && (host.isEmpty() ? !names.dnsNames().isEmpty() : names.isValidFor(host));
    }

    private static byte[] content(byte[] extension) {
        return ASN1OctetString.getInstance(extension).getOctets();
    }

    private static List<GeneralSubtree> list(GeneralSubtree @Nullable [] subtrees) {
        return subtrees == null ? List.of() : List.of(subtrees);
    }
}
