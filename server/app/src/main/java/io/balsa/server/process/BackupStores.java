package io.balsa.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.service.backup.BackupLocation;
import io.balsa.server.service.backup.archive.ObjectStore;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;

/// Opens the object store at a [BackupLocation], without connecting to it.
///
/// The S3 client is large. So an installation keeps it off the class path, in the directory that
/// the system property `balsa.s3.lib` names, and it is loaded only for an `s3://` URL.
public final class BackupStores {
    private static final String SECRET_KEY_PREFIX = "AGE-SECRET-KEY-1";

    private BackupStores() {}

    /// Opens a backup for reading, with all keys of the key file.
    ///
    /// @throws IOException if the URL or the key file is unusable; the message says why
    public static ObjectStore open(BackupLocation location) throws IOException {
        return new PrefetchingObjectStore(open(location, Integer.MAX_VALUE));
    }

    /// Like [#open], with only the first key. An uploader must not build on objects that need an
    /// older key, or that key could never be discarded.
    public static ObjectStore openForUpload(BackupLocation location) throws IOException {
        return open(location, 1);
    }

    private static ObjectStore open(BackupLocation location, int keysMax) throws IOException {
        var keyFile = location.keyFile();
        if (keyFile == null) {
            return open(location.url());
        }
        var keys = secretKeys(keyFile).stream().limit(keysMax).toList();
        var store = open(location.url());
        try {
            return new EncryptedObjectStore(store, keys);
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            // The cause may quote the key.
            throw new IOException("the key file %s has a malformed key".formatted(keyFile));
        }
    }

    private static List<String> secretKeys(Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw new IOException("the key file %s is missing or unreadable".formatted(file));
        }
        var keys =
                new String(Files.readAllBytes(file), UTF_8)
                        .lines()
                        .map(String::strip)
                        .filter(line -> line.startsWith(SECRET_KEY_PREFIX))
                        .toList();
        if (keys.isEmpty()) {
            throw new IOException(
                    "the key file %s has no line that begins with %s: create it with age-keygen"
                            .formatted(file, SECRET_KEY_PREFIX));
        }
        return keys;
    }

    private static ObjectStore open(String url) throws IOException {
        try {
            if (url.startsWith("s3://")) {
                return s3().open(URI.create(url));
            } else if (!url.contains("://")) {
                return new DirectoryObjectStore(Path.of(url));
            }
        } catch (IllegalArgumentException invalid) {
            throw new IOException("the URL is invalid: " + invalid.getMessage(), invalid);
        }
        throw new IOException("the URL must be s3://BUCKET/PATH, or a directory");
    }

    private static ObjectStore.Provider s3() throws IOException {
        var loader = new URLClassLoader("s3", s3Jars(), BackupStores.class.getClassLoader());
        return ServiceLoader.load(ObjectStore.Provider.class, loader)
                .findFirst()
                .orElseThrow(() ->
                        new IOException(
                                "S3 needs the directory lib/s3 of a Balsa installation or, in an"
                                        + " application, the dependency io.balsa:balsa-s3"));
    }

    private static URL[] s3Jars() throws IOException {
        var jars = new ArrayList<URL>();
        var directory = System.getProperty("balsa.s3.lib");
        if (directory != null && Files.isDirectory(Path.of(directory))) {
            try (var files = Files.newDirectoryStream(Path.of(directory), "*.jar")) {
                for (var file : files) {
                    jars.add(file.toUri().toURL());
                }
            }
        }
        return jars.toArray(URL[]::new);
    }
}
