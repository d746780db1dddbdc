package io.balsa.server.features.backup;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.balsa.base.disk.FileDisk;
import io.balsa.server.features.BackupLocation;
import io.balsa.server.features.backup.archive.Archive;
import io.balsa.server.features.backup.archive.Archive.DamagedObjectException;
import io.balsa.server.features.backup.archive.Keyring;
import io.balsa.server.features.backup.archive.ObjectStore;
import io.balsa.server.kernel.lifecycle.TimelineNames;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.ServiceLoader;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;

/// Opens the object store at a [BackupLocation], without connecting to it.
///
/// The S3 client is large. So an installation keeps it off the class path, in the directory that
/// the system property `balsa.s3.lib` names, and it is loaded only for an `s3://` URL.
public final class BackupStores {
    /// The URL up to its path's last segment, the timeline that this names, and the parameters.
    private static final Pattern WITH_TIMELINE =
            Pattern.compile("([^?]+)/(" + TimelineNames.PATTERN + ")/?(\\?.*)?");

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

    /// An object store in a directory, which is created if necessary. Several members may share it.
    record DirectoryObjectStore(Path root) implements ObjectStore {
        private static final String UNFINISHED = ".part";
        private static final int READ_ATTEMPTS_MAX = 3;

        /// An unfinished file that is this old was left by a crash.
        private static final Duration ABANDONED = Duration.ofDays(1);

        @Override
        public void put(String name, byte[] content) throws IOException {
            var file = root.resolve(name).toAbsolutePath();
            FileDisk.createDirectory(requireNonNull(file.getParent()));
            FileDisk.save(root.resolve(name + UNFINISHED), file, out -> out.write(content));
        }

        @Override
        public byte[] get(String name) throws IOException {
            for (var attempt = 1; ; attempt++) {
                try (var file = Files.newInputStream(root.resolve(name))) {
                    try {
                        return file.readAllBytes();
                    } catch (IOException failure) {
                        // It could be opened each time, so its file system works.
                        if (attempt == READ_ATTEMPTS_MAX) {
                            var problem = "cannot be read: " + failure.getMessage();
                            throw new DamagedObjectException(name, problem, failure);
                        }
                    }
                } catch (NoSuchFileException _) {
                    throw DamagedObjectException.missing(name);
                }
            }
        }

        @Override
        public List<String> list(String directory, String after, int namesMax) throws IOException {
            return names(root.resolve(directory)).stream()
                    .filter(name -> name.compareTo(after) > 0 && !name.endsWith(UNFINISHED))
                    .sorted()
                    .limit(namesMax)
                    .toList();
        }

        private static List<String> names(Path directory) throws IOException {
            try (var files = Files.list(directory)) {
                return files.map(file -> file.getFileName().toString()).toList();
            } catch (NoSuchFileException _) {
                return List.of();
            } catch (UncheckedIOException failure) {
                throw failure.getCause();
            }
        }

        @Override
        public void delete(List<String> names) throws IOException {
            var directories = new HashSet<Path>();
            for (var name : names) {
                var file = root.resolve(name).toAbsolutePath();
                if (Files.deleteIfExists(file)) {
                    directories.add(requireNonNull(file.getParent()));
                }
            }
            for (var directory : directories) {
                deleteAbandoned(directory);
                FileDisk.sync(directory);
            }
        }

        private static void deleteAbandoned(Path directory) throws IOException {
            var cutoff = Instant.now().minus(ABANDONED).toEpochMilli();
            for (var name : names(directory)) {
                var file = directory.resolve(name);
                if (name.endsWith(UNFINISHED) && file.toFile().lastModified() < cutoff) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /// Reads the objects that a restore announces, while it processes earlier ones.
    static final class PrefetchingObjectStore implements ObjectStore {
        private static final int PREFETCHED_MAX = 4;

        private final ObjectStore store;

        // Guarded by this.
        private final SequencedMap<String, FutureTask<byte[]>> prefetched = new LinkedHashMap<>();

        PrefetchingObjectStore(ObjectStore store) {
            this.store = store;
        }

        @Override
        public synchronized void prefetch(String name) {
            var task = new FutureTask<>(() -> store.get(name));
            if (prefetched.putIfAbsent(name, task) == null) {
                Thread.ofPlatform().name("prefetch").daemon().start(task);
            }
            if (prefetched.size() > PREFETCHED_MAX) {
                prefetched.pollFirstEntry(); // Its reader has given up.
            }
        }

        @Override
        public byte[] get(String name) throws IOException {
            FutureTask<byte[]> pending;
            synchronized (this) {
                pending = prefetched.remove(name);
            }
            try {
                return pending == null ? store.get(name) : pending.get();
            } catch (ExecutionException _) {
                return store.get(name);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", interrupted);
            }
        }

        @Override
        public void put(String name, byte[] content) throws IOException {
            store.put(name, content);
        }

        @Override
        public List<String> list(String directory, String after, int namesMax) throws IOException {
            return store.list(directory, after, namesMax);
        }

        @Override
        public void delete(List<String> names) throws IOException {
            store.delete(names);
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
