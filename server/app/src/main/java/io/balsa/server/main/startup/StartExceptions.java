package io.balsa.server.main.startup;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Throwables;

import io.balsa.server.main.config.Listener;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/// Turns startup failures into messages for the operator.
final class StartExceptions {
    /// The prefix that Netty's native transport adds to the system's message.
    private static final Pattern NATIVE_PREFIX =
            Pattern.compile("^\\S+ failed with error\\(-?\\d+\\): ");

    private StartExceptions() {}

    static StartException port(Listener listener, IOException failure) {
        return new StartException(
                ("cannot listen for %s at %s: %s; stop the process that uses the"
                                + " port, or choose another address with %s")
                        .formatted(
                                listener.purpose(),
                                listener.url().location(),
                                rootCause(failure),
                                listener.key()),
                failure);
    }

    static StartException data(Path directory, IOException failure) {
        if (failure instanceof FileSystemException broken) {
            var remedy =
                    broken instanceof AccessDeniedException
                            ? "make it and all its files writable for this user"
                            : "check the path, and that its disk works, is writable and has space";
            return new StartException(
                    ("cannot use the data directory %s: %s (%s); %s, or choose another"
                                    + " directory with node.data_dir")
                            .formatted(directory, reason(broken), broken.getFile(), remedy),
                    failure);
        }
        return new StartException(String.valueOf(failure.getMessage()), failure);
    }

    /// Combines several problems, one per line.
    static StartException all(List<StartException> problems) {
        var lines = problems.stream().map(StartException::getMessage).collect(joining("\n"));
        return new StartException(lines, problems.getFirst());
    }

    private static String reason(FileSystemException failure) {
        return switch (failure) {
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException _ -> "not a directory";
            case NoSuchFileException _ -> "no such directory";
            default -> requireNonNullElse(failure.getReason(), "unknown error");
        };
    }

    private static String rootCause(Throwable failure) {
        var words = String.valueOf(Throwables.getRootCause(failure).getMessage());
        return NATIVE_PREFIX.matcher(words).replaceFirst("");
    }
}
