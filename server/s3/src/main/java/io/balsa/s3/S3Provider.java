package io.balsa.s3;

import io.balsa.server.service.backup.archive.ObjectStore;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Opens `s3://BUCKET[/PATH][?endpoint=URL&region=NAME]`.
public final class S3Provider implements ObjectStore.Provider {
    private static final List<String> PARAMETERS = List.of("endpoint", "region");

    /// The parts of a URL.
    ///
    /// @param prefix empty, or ends with `/`
    /// @param endpoint null for that of the SDK's configuration, as is `region`
    record Location(
            String bucket, String prefix, @Nullable URI endpoint, @Nullable String region) {}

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
        return new S3ObjectStore(
                new Location(
                        bucket,
                        path.isEmpty() ? "" : path + "/",
                        endpoint == null ? null : URI.create(endpoint),
                        parameters.get("region")));
    }

    private static Map<String, String> parameters(URI url) throws IOException {
        var parameters = new HashMap<String, String>();
        if (url.getQuery() != null) {
            for (var parameter : url.getQuery().split("&", -1)) {
                var parts = parameter.split("=", 2);
                if (parts.length < 2 || parts[1].isEmpty() || !PARAMETERS.contains(parts[0])) {
                    throw new IOException(
                            "the URL's parameters may be endpoint=URL and region=NAME");
                }
                parameters.put(parts[0], parts[1]);
            }
        }
        return parameters;
    }
}
