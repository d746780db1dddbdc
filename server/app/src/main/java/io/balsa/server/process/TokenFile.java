package io.balsa.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// A file with an admin token. Logs nothing, because it is read before logging is configured.
public record TokenFile(Path path) {
    /// A shorter token could be guessed.
    private static final Pattern USABLE = Pattern.compile("[\\x21-\\x7e]{16,1024}");

    private static final long BYTES_MAX = 4_096;

    /// The file is unusable. The message says why, and what to do.
    public static final class UnusableException extends Exception {
        private static final long serialVersionUID = 1;

        UnusableException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /// Checks that the file contains a token now.
    ///
    /// @throws UnusableException if it does not
    public void check() throws UnusableException {
        read();
    }

    /// The token that the file contains now.
    public String read() throws UnusableException {
        var token = content().strip();
        if (!USABLE.matcher(token).matches()) {
            throw new UnusableException(
                    ("%s does not contain a valid token: it must have 16 to"
                                    + " 1024 printable characters; generate one with openssl"
                                    + " rand -hex 32")
                            .formatted(path),
                    null);
        }
        return token;
    }

    private String content() throws UnusableException {
        try {
            return Files.size(path) > BYTES_MAX ? "" : Files.readString(path, UTF_8);
        } catch (NoSuchFileException missing) {
            throw new UnusableException(
                    "%s does not exist: create it, or specify another file".formatted(path),
                    missing);
        } catch (AccessDeniedException denied) {
            throw new UnusableException(
                    ("%s: permission denied; make it readable by the user that runs"
                                    + " this process")
                            .formatted(path),
                    denied);
        } catch (CharacterCodingException _) {
            return "";
        } catch (IOException unreadable) {
            throw new UnusableException(
                    "%s cannot be read (%s): specify a readable file"
                            .formatted(path, unreadable.getMessage()),
                    unreadable);
        }
    }
}
