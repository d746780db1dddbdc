package io.balsa.server.process;

import static java.util.Objects.requireNonNullElse;

import io.balsa.server.service.backup.BackupLocation;
import io.balsa.server.service.backup.archive.Archive;
import io.balsa.server.service.backup.archive.Keyring;
import io.balsa.server.service.backup.archive.ObjectStore;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.ServiceLoader;
import java.util.regex.Pattern;

/// Opens the object store at a [BackupLocation], without connecting to it.
///
/// The S3 client is large. So an installation keeps it off the class path, in the directory that
/// the system property `balsa.s3.lib` names, and it is loaded only for an `s3://` URL.
public final class BackupStores {
    /// The URL up to its path's last segment, the timeline that this names, and the parameters.
    private static final Pattern WITH_TIMELINE =
            Pattern.compile("([^?]+)/(" + Archive.NAME + ")/?(\\?.*)?");

    private BackupStores() {}

    /// Opens a backup.
    ///
    /// @throws IOException if the URL or the key file is unusable; the message says why
    public static Archive open(BackupLocation location) throws IOException {
        var keyFile = location.keyFile();
        var keys = keyFile == null ? Keyring.NONE : BackupKeyFile.read(keyFile);
        var parts = WITH_TIMELINE.matcher(location.url());
        var hasTimeline = parts.matches();
        var url =
                hasTimeline
                        ? parts.group(1) + requireNonNullElse(parts.group(3), "")
                        : location.url();
        return new Archive(
                new PrefetchingObjectStore(open(url)), keys, hasTimeline ? parts.group(2) : "");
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
