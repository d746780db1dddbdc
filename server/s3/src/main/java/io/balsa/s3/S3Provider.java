package io.balsa.s3;

import io.balsa.server.features.backup.archive.ObjectStore;

import org.jspecify.annotations.Nullable;

import software.amazon.awssdk.http.TlsTrustManagersProvider;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import javax.net.ssl.TrustManagerFactory;

/// Opens `s3://BUCKET[/PATH][?PARAMETERS]`.
public final class S3Provider implements ObjectStore.Provider {
    private static final List<String> PARAMETERS =
            List.of("endpoint", "region", "ca_file", "path_style");

    /// The parts of a URL.
    ///
    /// @param prefix empty, or ends with `/`
    /// @param endpoint null for that of the SDK's configuration, as is `region`
    /// @param isPathStyle whether the bucket is in the path of requests to `endpoint`, or else in
    ///   the host name
    /// @param trust null for the JDK's certificate authorities
    record Location(
            String bucket,
            String prefix,
            @Nullable URI endpoint,
            @Nullable String region,
            boolean isPathStyle,
            @Nullable TlsTrustManagersProvider trust) {}

    @Override
    public ObjectStore open(URI url) throws IOException {
        var bucket = url.getAuthority();
        if (bucket == null || bucket.contains("@") || bucket.contains(":")) {
            throw new IOException(
                    "the URL must be s3://BUCKET/PATH, with ?endpoint=URL for a server other than"
                            + " AWS. Credentials belong in AWS_ACCESS_KEY_ID and"
                            + " AWS_SECRET_ACCESS_KEY");
        }
        var parameters = parameters(url);
        var endpoint = parameters.get("endpoint");
        if (endpoint != null && !endpoint.matches("https?://.+")) {
            throw new IOException("the endpoint must begin with http:// or https://");
        }
        var path = url.getPath().replaceAll("^/+|/+$", "");
        var style = parameters.get("path_style");
        if (style != null && !style.matches("true|false")) {
            throw new IOException("path_style must be true or false");
        }
        // The SDK puts the bucket in front of the host name itself.
        var withoutBucket =
                endpoint == null || "true".equals(style)
                        ? endpoint
                        : endpoint.replaceFirst("^(https?://)" + Pattern.quote(bucket + "."), "$1");
        var caFile = parameters.getOrDefault("ca_file", System.getenv("AWS_CA_BUNDLE"));
        return new S3ObjectStore(
                new Location(
                        bucket,
                        path.isEmpty() ? "" : path + "/",
                        withoutBucket == null ? null : URI.create(withoutBucket),
                        parameters.get("region"),
                        style == null
                                ? endpoint != null && endpoint.equals(withoutBucket)
                                : style.equals("true"),
                        caFile == null || caFile.isEmpty() ? null : trusting(Path.of(caFile))));
    }

    private static TlsTrustManagersProvider trusting(Path caFile) throws IOException {
        try (var in = Files.newInputStream(caFile)) {
            var authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            for (var certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                authorities.setCertificateEntry("ca" + authorities.size(), certificate);
            }
            if (authorities.size() == 0) {
                throw new CertificateException("it has no certificate");
            }
            var factory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(authorities);
            return factory::getTrustManagers;
        } catch (GeneralSecurityException | IOException unusable) {
            throw new IOException(
                    "cannot read the CA certificates in %s (ca_file, or AWS_CA_BUNDLE): %s"
                            .formatted(caFile, unusable),
                    unusable);
        }
    }

    private static Map<String, String> parameters(URI url) throws IOException {
        var parameters = new HashMap<String, String>();
        if (url.getQuery() != null) {
            for (var parameter : url.getQuery().split("&", -1)) {
                var parts = parameter.split("=", 2);
                if (parts.length < 2 || parts[1].isEmpty() || !PARAMETERS.contains(parts[0])) {
                    throw new IOException(
                            "the URL's parameters may be endpoint=URL, region=NAME,"
                                    + " ca_file=FILE and path_style=true|false");
                }
                parameters.put(parts[0], parts[1]);
            }
        }
        return parameters;
    }
}
