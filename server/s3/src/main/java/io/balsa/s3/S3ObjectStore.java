package io.balsa.s3;

import io.balsa.s3.S3Provider.Location;
import io.balsa.server.features.backup.archive.Archive.DamagedObjectException;
import io.balsa.server.features.backup.archive.ObjectStore;

import org.jspecify.annotations.Nullable;

import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/// An object store in a bucket. It uses only the five calls that every compatible server has, and
/// the SDK's default chain of credentials. The client is created by the first call, so a member
/// that never leads does not pay for it.
final class S3ObjectStore implements ObjectStore {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(15);

    /// Also ends a call that is stuck in a write, for which sockets have no timeout.
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(2);

    private static final int PAGE_NAMES_MAX = 1_000;

    private final Location location;

    // Guarded by this.
    private @Nullable S3Client client;
    private boolean isClosed;

    S3ObjectStore(Location location) {
        this.location = location;
    }

    /// With the one checksum that all servers know. A bucket with Object Lock needs one.
    @Override
    public void put(String name, byte[] content) throws IOException {
        call(s3 ->
                s3.putObject(
                        request ->
                                request.bucket(location.bucket())
                                        .key(key(name))
                                        .contentMD5(Md5Utils.md5AsBase64(content)),
                        RequestBody.fromContentProvider(
                                () -> new ByteArrayInputStream(content),
                                content.length,
                                "application/octet-stream")));
    }

    @Override
    public byte[] get(String name) throws IOException {
        var content =
                call(s3 -> {
                    try {
                        return Optional.of(
                                s3.getObjectAsBytes(
                                                get -> get.bucket(location.bucket()).key(key(name)))
                                        .asByteArrayUnsafe());
                    } catch (NoSuchKeyException _) {
                        return Optional.<byte[]>empty();
                    }
                });
        return content.orElseThrow(() -> DamagedObjectException.missing(name));
    }

    @Override
    public List<String> list(String directory, String after, int namesMax) throws IOException {
        var prefix = key(directory);
        var request =
                ListObjectsV2Request.builder()
                        .bucket(location.bucket())
                        .prefix(prefix)
                        .delimiter("/")
                        .startAfter(after.isEmpty() ? null : prefix + after)
                        .maxKeys(Math.min(namesMax, PAGE_NAMES_MAX))
                        .build();
        var keys =
                call(s3 -> {
                    var found = new TreeSet<String>();
                    var pages = s3.listObjectsV2Paginator(request).iterator();
                    while (found.size() < namesMax && pages.hasNext()) {
                        var page = pages.next();
                        page.contents().forEach(object -> found.add(object.key()));
                        page.commonPrefixes().forEach(child -> found.add(child.prefix()));
                    }
                    return found;
                });
        return keys.stream()
                .map(key -> key.substring(prefix.length()).replace("/", ""))
                .filter(name -> !name.isEmpty())
                .limit(namesMax)
                .toList();
    }

    /// One at a time: `DeleteObjects` needs a checksum that servers disagree on.
    @Override
    public void delete(List<String> names) throws IOException {
        for (var name : names) {
            if (isLocked(name)) {
                throw new AccessDeniedException(name, null, "it is under an Object Lock");
            }
            try {
                call(s3 ->
                        s3.deleteObject(
                                request -> request.bucket(location.bucket()).key(key(name))));
            } catch (IOException failure) {
                // Servers disagree on the status for a locked object.
                if (failure.getCause() instanceof S3Exception refused
                        && List.of(400, 403, 405, 409).contains(refused.statusCode())) {
                    throw (IOException)
                            new AccessDeniedException(name, null, refused.getMessage())
                                    .initCause(refused);
                }
                throw failure;
            }
        }
    }

    /// Amazon accepts the deletion of a locked object: it hides the object behind a delete marker.
    private boolean isLocked(String name) throws IOException {
        return call(s3 -> {
            try {
                var object = s3.headObject(head -> head.bucket(location.bucket()).key(key(name)));
                var until = object.objectLockRetainUntilDate();
                return object.objectLockLegalHoldStatus() == ObjectLockLegalHoldStatus.ON
                        || (until != null && until.isAfter(Instant.now()));
            } catch (NoSuchKeyException _) {
                return false;
            }
        });
    }

    private String key(String name) {
        return location.prefix() + name;
    }

    /// The SDK finds its parts through the context class loader, which may not see it.
    private <T> T call(Function<S3Client, T> call) throws IOException {
        var thread = Thread.currentThread();
        var loader = thread.getContextClassLoader();
        thread.setContextClassLoader(S3ObjectStore.class.getClassLoader());
        try {
            return call.apply(client());
        } catch (SdkException | UncheckedIOException failure) {
            throw new IOException(explain(String.valueOf(failure.getMessage())), failure);
        } finally {
            thread.setContextClassLoader(loader);
        }
    }

    /// For credentials, the SDK names its classes, and then why each source has failed.
    private static String explain(String message) {
        if (message.startsWith("Unable to load credentials")) {
            return "cannot get credentials for S3: set AWS_ACCESS_KEY_ID and"
                    + " AWS_SECRET_ACCESS_KEY, use a profile, or give the machine a role. Each"
                    + " source has failed: "
                    + message.substring(message.indexOf(" : [") + 1).replaceFirst("^: ", "");
        }
        return message.startsWith("Unable to load region")
                ? "the region is unknown: add ?region=NAME to the URL, or set AWS_REGION"
                : message;
    }

    private synchronized S3Client client() throws IOException {
        if (isClosed) {
            throw new IOException("the object store is closed");
        }
        if (client == null) {
            client = newClient();
        }
        return client;
    }

    /// Many compatible servers reject the SDK's trailing checksums. Objects have their own.
    private S3Client newClient() {
        var builder =
                S3Client.builder()
                        .httpClientBuilder(
                                UrlConnectionHttpClient.builder()
                                        .connectionTimeout(CONNECT_TIMEOUT)
                                        .socketTimeout(READ_TIMEOUT)
                                        .tlsTrustManagersProvider(location.trust()))
                        .overrideConfiguration(calls -> calls.apiCallTimeout(CALL_TIMEOUT))
                        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                        .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
        var region = location.region();
        builder.forcePathStyle(location.isPathStyle());
        if (location.endpoint() != null) {
            builder.endpointOverride(location.endpoint());
            // Such a server rarely has regions, but a signature needs one.
            region =
                    region != null
                            ? region
                            : System.getenv().getOrDefault("AWS_REGION", "us-east-1");
        }
        return (region == null ? builder : builder.region(Region.of(region))).build();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (client != null) {
            client.close();
        }
    }
}
