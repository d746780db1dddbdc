package io.balsa.tls;

import org.bouncycastle.asn1.ASN1Sequence;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;

import java.io.IOException;
import java.math.BigInteger;
import java.security.Principal;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.X509Certificate;
import java.util.Date;
import java.util.Set;

import javax.security.auth.x500.X500Principal;

/// A certificate with an empty issuer or subject, which Go accepts and Java cannot parse. It can be
/// presented, but not verified: only [#getEncoded] is the original, and all else comes from a copy
/// with names.
final class UnnamedCertificate extends X509Certificate {
    private static final long serialVersionUID = 1;

    private final byte[] encoded;
    private final X509Certificate named;

    /// @throws CertificateException if it is invalid in any other way
    UnnamedCertificate(byte[] encoded) throws CertificateException {
        this.encoded = encoded.clone();
        try {
            var parts = ASN1Sequence.getInstance(encoded).toArray();
            var fields = ASN1Sequence.getInstance(parts[0]).toArray();
            for (var i = 0; i < fields.length; i++) {
                if (fields[i] instanceof ASN1Sequence name && name.size() == 0) {
                    fields[i] = new X500Name("CN=unnamed");
                }
            }
            parts[0] = new DERSequence(fields);
            named = Pem.certificate(new DERSequence(parts).getEncoded());
        } catch (IOException | RuntimeException corrupt) {
            throw new CertificateException(corrupt);
        }
    }

    @Override
    public byte[] getEncoded() {
        return encoded.clone();
    }

    @Override
    public void verify(PublicKey key) throws SignatureException {
        throw new SignatureException("the certificate has no issuer");
    }

    @Override
    public void verify(PublicKey key, String provider) throws SignatureException {
        verify(key);
    }

    @Override
    public void checkValidity()
            throws CertificateExpiredException, CertificateNotYetValidException {
        named.checkValidity();
    }

    @Override
    public void checkValidity(Date date)
            throws CertificateExpiredException, CertificateNotYetValidException {
        named.checkValidity(date);
    }

    @Override
    public int getVersion() {
        return named.getVersion();
    }

    @Override
    public BigInteger getSerialNumber() {
        return named.getSerialNumber();
    }

    @Override
    @Deprecated
    public Principal getIssuerDN() {
        return named.getIssuerDN();
    }

    @Override
    @Deprecated
    public Principal getSubjectDN() {
        return named.getSubjectDN();
    }

    @Override
    public X500Principal getIssuerX500Principal() {
        return named.getIssuerX500Principal();
    }

    @Override
    public X500Principal getSubjectX500Principal() {
        return named.getSubjectX500Principal();
    }

    @Override
    public Date getNotBefore() {
        return named.getNotBefore();
    }

    @Override
    public Date getNotAfter() {
        return named.getNotAfter();
    }

    @Override
    public byte[] getTBSCertificate() throws CertificateEncodingException {
        return named.getTBSCertificate();
    }

    @Override
    public byte[] getSignature() {
        return named.getSignature();
    }

    @Override
    public String getSigAlgName() {
        return named.getSigAlgName();
    }

    @Override
    public String getSigAlgOID() {
        return named.getSigAlgOID();
    }

    @Override
    public byte[] getSigAlgParams() {
        return named.getSigAlgParams();
    }

    @Override
    public boolean[] getIssuerUniqueID() {
        return named.getIssuerUniqueID();
    }

    @Override
    public boolean[] getSubjectUniqueID() {
        return named.getSubjectUniqueID();
    }

    @Override
    public boolean[] getKeyUsage() {
        return named.getKeyUsage();
    }

    @Override
    public int getBasicConstraints() {
        return named.getBasicConstraints();
    }

    @Override
    public PublicKey getPublicKey() {
        return named.getPublicKey();
    }

    @Override
    public boolean hasUnsupportedCriticalExtension() {
        return named.hasUnsupportedCriticalExtension();
    }

    @Override
    public Set<String> getCriticalExtensionOIDs() {
        return named.getCriticalExtensionOIDs();
    }

    @Override
    public Set<String> getNonCriticalExtensionOIDs() {
        return named.getNonCriticalExtensionOIDs();
    }

    @Override
    public byte[] getExtensionValue(String oid) {
        return named.getExtensionValue(oid);
    }

    @Override
    public String toString() {
        return named.toString();
    }
}
