import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;

/// Writes the `cacerts` of a Java runtime. Without a password it has no salt, so the same
/// certificates give the same bytes.
///
///     java TrustStore.java CACERTS <CERTIFICATES
final class TrustStore {
    private TrustStore() {}

    static void main(String[] arguments) throws IOException, GeneralSecurityException {
        System.setProperty("keystore.pkcs12.certProtectionAlgorithm", "NONE");
        System.setProperty("keystore.pkcs12.macAlgorithm", "NONE");
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (var each : CertificateFactory.getInstance("X.509").generateCertificates(System.in)) {
            store.setCertificateEntry("mozilla-" + store.size(), each);
        }
        try (var out = Files.newOutputStream(Path.of(arguments[0]))) {
            store.store(out, null);
        }
    }
}
