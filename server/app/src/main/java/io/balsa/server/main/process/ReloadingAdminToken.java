package io.balsa.server.main.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.server.main.process.ReloadingAdminToken.TokenFile.UnusableException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// The admin token, from a file that may be replaced while the member runs.
///
/// The file is polled, and new content takes effect once two consecutive polls have seen it. If the
/// file is missing or invalid, that is logged once and the old token stays valid.
public final class ReloadingAdminToken implements AutoCloseable {
    /// The polling interval. A change takes effect within two polls.
    public static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(ReloadingAdminToken.class);

    private final TokenFile file;
    private final ScheduledExecutorService watch;
    private volatile String text;
    private @Nullable String seen;
    private @Nullable String lastWarning;

    private ReloadingAdminToken(TokenFile file, String text) {
        this.file = file;
        this.text = text;
        // Its thread starts with its first task.
        this.watch =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("admin-token").factory());
    }

    /// Reads `file`, and then polls it every [#POLL_INTERVAL].
    ///
    /// @throws UnusableException if it contains no valid token
    public static ReloadingAdminToken open(TokenFile file) throws UnusableException {
        return open(file, POLL_INTERVAL);
    }

    /// Reads `file`, and then polls it at the given interval.
    static ReloadingAdminToken open(TokenFile file, Duration interval) throws UnusableException {
        var token = unwatched(file);
        var _ =
                token.watch.scheduleWithFixedDelay(
                        token::poll, interval.toNanos(), interval.toNanos(), TimeUnit.NANOSECONDS);
        return token;
    }

    /// Reads `file` without polling it. The caller must call [#poll].
    static ReloadingAdminToken unwatched(TokenFile file) throws UnusableException {
        return new ReloadingAdminToken(file, file.read());
    }

    /// Whether this is the current token. Runs in constant time, to prevent timing attacks.
    public boolean matches(String presented) {
        return MessageDigest.isEqual(text.getBytes(UTF_8), presented.getBytes(UTF_8));
    }

    /// Checks the file once.
    synchronized void poll() {
        try {
            var found = file.read();
            lastWarning = null;
            if (found.equals(seen) && !found.equals(text)) {
                text = found;
                LOG.info(
                        "reloaded the admin token from {}; the old token is no longer valid",
                        file.path());
            }
            seen = found;
        } catch (UnusableException unusable) {
            var why = "" + unusable.getMessage();
            if (why.equals(seen) && !why.equals(lastWarning)) {
                lastWarning = why;
                LOG.warn("cannot reload the admin token, keeping the old one: {}", why);
            }
            seen = why;
        }
    }

    /// Stops polling the file. The token stays valid.
    @Override
    public void close() {
        watch.shutdownNow();
    }

    /// Omits the token.
    @Override
    public String toString() {
        return "admin token of " + file.path();
    }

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
}
