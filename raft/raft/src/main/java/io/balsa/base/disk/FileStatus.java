package io.balsa.base.disk;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/// Checks files for code that deletes or replaces data if they are missing. The methods of [Files]
/// also return false after an I/O error; these throw an [UncheckedIOException].
public final class FileStatus {
    private FileStatus() {}

    /// Follows a symbolic link.
    public static boolean exists(Path path) {
        return attributes(path) != null;
    }

    /// Follows a symbolic link.
    public static boolean isDirectory(Path path) {
        var attributes = attributes(path);
        return attributes != null && attributes.isDirectory();
    }

    /// Whether its target exists or not.
    public static boolean isSymbolicLink(Path path) {
        var attributes = attributes(path, LinkOption.NOFOLLOW_LINKS);
        return attributes != null && attributes.isSymbolicLink();
    }

    /// Null also without the permission to look, because nothing can be changed there either.
    private static @Nullable BasicFileAttributes attributes(Path path, LinkOption... options) {
        try {
            return Files.readAttributes(path, BasicFileAttributes.class, options);
        } catch (NoSuchFileException | AccessDeniedException missing) {
            return null;
        } catch (IOException failure) {
            var parent = path.getParent();
            if (parent != null && !isDirectory(parent)) {
                return null;
            }
            throw new UncheckedIOException("cannot check " + failure.getMessage(), failure);
        }
    }
}
