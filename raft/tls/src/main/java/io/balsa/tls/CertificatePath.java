package io.balsa.tls;

import io.balsa.tls.CertificateVerifier.Purpose;

import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraintValidatorException;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PKIXNameConstraintValidator;
import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PSSParameterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The search for a path from a certificate to a trusted CA, by the rules of Go's `crypto/x509`.
///
/// Balsa must accept the certificates that etcd accepts, and no others. The JDK's PKIX builder
/// cannot be configured to do that:
///
/// - It treats a trusted CA as a name and a key, and ignores its expiry, path length and key usage.
///   It rejects a `TrustAnchor` with name constraints as unsupported.
/// - It ignores the extended key usage of CAs.
/// - It rejects some chains that etcd accepts, and checks can be added to it but not removed.
/// - Which algorithms it accepts depends on the JVM's `jdk.certpath.disabledAlgorithms`.
///
/// So only the search and Go's rules are here; `GoParityTest` lists them. Parsing, signatures and
/// policies are the JDK's, and the matching of name constraints is Bouncy Castle's. Every
/// certificate of the path is subject to all rules. A signature is verified only with a key that is
/// already known to be trusted, and no message contains what the other side has sent.
final class CertificatePath {
    private static final int CANDIDATES_MAX = 100;

    /// A bit of the key usage (RFC 5280 §4.2.1.3).
    private static final int KEY_CERT_SIGN = 5;

    private static final String NAME_CONSTRAINTS = "2.5.29.30";
    private static final String POLICY_CONSTRAINTS = "2.5.29.36";

    /// Usages, names, constraints, policies and CRL distribution points.
    private static final Pattern KNOWN_EXTENSION =
            Pattern.compile("2\\.5\\.29\\.(15|17|19|30|31|32|33|36|37|54)");

    private static final Pattern STRONG_SIGNATURE =
            Pattern.compile("SHA-?(256|384|512)with(RSA|ECDSA)|Ed25519");

    private final List<X509Certificate> trusted;
    private final List<X509Certificate> presented;
    private final Purpose purpose;
    private int candidates;

    private CertificatePath(
            List<X509Certificate> trusted, List<X509Certificate> presented, Purpose purpose) {
        this.trusted = trusted;
        this.presented = presented;
        this.purpose = purpose;
    }

    /// The certificates of the path, without the trusted one that issued the last.
    ///
    /// @param presented the certificate, followed by intermediate CAs in any order
    /// @throws CertificateException if there is no valid path
    static List<X509Certificate> verify(
            List<X509Certificate> trusted, List<X509Certificate> presented, Purpose purpose)
            throws CertificateException {
        var search = new CertificatePath(trusted, presented, purpose);
        var leaf = presented.get(0);
        search.checkAlone(leaf);
        return trusted.contains(leaf) ? List.of(leaf) : search.complete(List.of(leaf));
    }

    /// Continues `path`, which begins with the leaf, up to a trusted certificate.
    private List<X509Certificate> complete(List<X509Certificate> path) throws CertificateException {
        var last = path.get(path.size() - 1);
        var failure = untrusted();
        var issuers =
                Stream.concat(trusted.stream(), presented.stream())
                        .filter(each ->
                                each.getSubjectX500Principal()
                                        .equals(last.getIssuerX500Principal()))
                        .filter(each -> !path.contains(each))
                        .distinct()
                        .toList();
        for (var issuer : issuers) {
            if (++candidates > CANDIDATES_MAX) {
                break;
            }
            try {
                if (trusted.contains(issuer)) {
                    checkIssuer(issuer, path);
                    checkPolicies(issuer, path);
                    return path;
                }
                var longer = new ArrayList<>(path);
                longer.add(issuer);
                var whole = complete(longer);
                checkIssuer(issuer, path);
                return whole;
            } catch (RejectedCertificateException rejected) {
                failure = rejected;
            } catch (GeneralSecurityException | IOException notItsIssuer) {
                // Another CA may have the same name.
            }
        }
        throw failure;
    }

    private static CertificateException untrusted() {
        return new CertificateException("no valid certification path to a trusted CA");
    }

    private void checkIssuer(X509Certificate issuer, List<X509Certificate> below)
            throws GeneralSecurityException, IOException {
        var issued = below.get(below.size() - 1);
        issued.verify(issuer.getPublicKey());
        require(
                STRONG_SIGNATURE.matcher(signature(issued)).matches(),
                "has a weak signature in its chain");
        var usage = issuer.getKeyUsage();
        // Version 1 has no extensions that could say that it is a CA.
        var mayIssue =
                issuer.getVersion() < 3
                        ? trusted.contains(issuer)
                        : issuer.getBasicConstraints() >= below.size() - 1
                                && (usage == null || usage[KEY_CERT_SIGN]);
        require(mayIssue, "has an issuer whose basic constraints or key usage forbid its chain");
        try {
            checkAlone(issuer);
        } catch (CertificateException invalid) {
            throw new RejectedCertificateException(
                    "depends on the CA %s: %s"
                            .formatted(issuer.getSubjectX500Principal(), invalid.getMessage()));
        }
        var constraints = issuer.getExtensionValue(NAME_CONSTRAINTS);
        if (constraints != null) {
            var isCritical = issuer.getCriticalExtensionOIDs().contains(NAME_CONSTRAINTS);
            require(
                    ConstrainedNames.permit(constraints, isCritical, below),
                    "violates the name constraints of a CA");
        }
    }

    private void checkAlone(X509Certificate certificate) throws CertificateException {
        certificate.checkValidity();
        require(purpose.isServedBy(certificate), "lacks extendedKeyUsage=" + purpose.keyword());
        var critical = certificate.getCriticalExtensionOIDs();
        require(
                critical == null || critical.stream().allMatch(KNOWN_EXTENSION.asMatchPredicate()),
                "has an unknown critical extension");
        if (certificate.getPublicKey() instanceof RSAPublicKey key) {
            var bits = key.getModulus().bitLength();
            // Larger ones make a handshake expensive.
            require(
                    bits >= 1024 && bits <= 8192 && key.getPublicExponent().bitLength() < 32,
                    "has an RSA key of an unsupported size");
        }
    }

    /// Policies matter only if an intermediate CA requires them, which is rare enough to leave it
    /// to the JDK.
    private static void checkPolicies(X509Certificate root, List<X509Certificate> path)
            throws GeneralSecurityException {
        if (path.stream().anyMatch(each -> each.getExtensionValue(POLICY_CONSTRAINTS) != null)) {
            var parameters = new PKIXParameters(Set.of(new TrustAnchor(root, null)));
            parameters.setRevocationEnabled(false);
            parameters.setPolicyQualifiersRejected(false);
            var encoded = CertificateFactory.getInstance("X.509").generateCertPath(path);
            CertPathValidator.getInstance("PKIX").validate(encoded, parameters);
        }
    }

    private static String signature(X509Certificate certificate)
            throws GeneralSecurityException, IOException {
        var name = certificate.getSigAlgName();
        if (!name.equals("RSASSA-PSS")) {
            return name;
        }
        var parameters = AlgorithmParameters.getInstance(name);
        parameters.init(certificate.getSigAlgParams());
        return parameters.getParameterSpec(PSSParameterSpec.class).getDigestAlgorithm() + "withRSA";
    }

    private static void require(boolean condition, String reason)
            throws RejectedCertificateException {
        if (!condition) {
            throw new RejectedCertificateException(reason);
        }
    }

    /// Applies the name constraints of a CA (RFC 5280 §4.2.1.10) to subject alternative names, and
    /// not to common names. Like [Pem.TraditionalKeys], it loads Bouncy Castle only when it is
    /// needed.
    static final class ConstrainedNames {
        private static final Set<Integer> KINDS =
                Set.of(
                        GeneralName.dNSName,
                        GeneralName.iPAddress,
                        GeneralName.rfc822Name,
                        GeneralName.uniformResourceIdentifier);

        private ConstrainedNames() {}

        /// Whether the constraints, an encoded extension, permit all names of the certificates.
        static boolean permit(
                byte[] extension, boolean isCritical, List<X509Certificate> certificates)
                throws CertificateParsingException {
            try {
                var constraints = NameConstraints.getInstance(content(extension));
                var permitted = list(constraints.getPermittedSubtrees());
                var excluded = list(constraints.getExcludedSubtrees());
                var validator = new PKIXNameConstraintValidator();
                validator.intersectPermittedSubtree(permitted.toArray(GeneralSubtree[]::new));
                excluded.forEach(validator::addExcludedSubtree);
                for (var certificate : certificates) {
                    var names =
                            certificate.getExtensionValue(Extension.subjectAlternativeName.getId());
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
}
