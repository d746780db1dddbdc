package io.balsa.windows;

import org.apache.lucene.tests.mockfile.FilterFileSystem;
import org.apache.lucene.tests.mockfile.FilterPath;
import org.apache.lucene.tests.mockfile.WindowsFS;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.spi.FileSystemProvider;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/// A default file system with the strictest of Windows' rules. Lucene's rejects deleting or
/// renaming an open file. This one also rejects reserved characters, replacing an open file,
/// renaming a directory that has one, opening a directory, symbolic links and POSIX permissions.
public final class WindowsRules extends WindowsFS {
    private static final Pattern RESERVED = Pattern.compile("[<>:\"|?*]");

    private final Map<Object, Path> open = new ConcurrentHashMap<>();

    /// Called by the JVM: see `java.nio.file.spi.DefaultFileSystemProvider`.
    public WindowsRules(FileSystemProvider real) {
        super(real.getFileSystem(URI.create("file:///")));
        fileSystem =
                new FilterFileSystem(this, fileSystem.getDelegate()) {
                    @Override
                    public Set<String> supportedFileAttributeViews() {
                        return Set.of("basic");
                    }
                };
    }

    @Override
    public String getScheme() {
        return "file";
    }

    /// Unlike Lucene's paths, these can be converted to a [File].
    @Override
    public FilterPath wrapPath(Path path) {
        if (RESERVED.matcher(path.toString()).find()) {
            throw new InvalidPathException(path.toString(), "Illegal char");
        }
        return new FilterPath(path, fileSystem) {
            @Override
            public File toFile() {
                return new File(toString());
            }
        };
    }

    @Override
    public FileChannel newFileChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        rejectPermissions(attributes);
        if (Files.isDirectory(path)) {
            throw new AccessDeniedException(path.toString());
        }
        return super.newFileChannel(path, options, attributes);
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        rejectPermissions(attributes);
        super.createDirectory(path, attributes);
    }

    private static void rejectPermissions(FileAttribute<?>... attributes) {
        if (attributes.length > 0) {
            throw new UnsupportedOperationException("POSIX permissions");
        }
    }

    @Override
    public void createSymbolicLink(Path link, Path target, FileAttribute<?>... attributes)
            throws IOException {
        throw new FileSystemException(
                link.toString(), null, "A required privilege is not held by the client");
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        for (var path : open.values()) {
            if (path.equals(target.toAbsolutePath()) || path.startsWith(source.toAbsolutePath())) {
                throw new AccessDeniedException(
                        source.toString(), target.toString(), path + " is open");
            }
        }
        super.move(source, target, options);
    }

    @Override
    protected void onOpen(Path path, Object stream) throws IOException {
        super.onOpen(path, stream);
        open.put(stream, path.toAbsolutePath());
    }

    @Override
    protected void onClose(Path path, Object stream) throws IOException {
        open.remove(stream);
        super.onClose(path, stream);
    }
}
