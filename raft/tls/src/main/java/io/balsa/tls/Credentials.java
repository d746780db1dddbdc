package io.balsa.tls;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

/// The certificate and key of this process, and the authorities that it trusts. They come from
/// files that may be replaced while it runs.
///
/// The files are checked regularly. New content is used for new connections once two checks have
/// found it unchanged; open connections stay. If new files cannot be used, one log line says so,
/// and the old ones stay in use.
///
/// Each change creates a new [SSLContext], which does not know earlier sessions. So a session whose
/// certificate is no longer trusted cannot be resumed.
public final class Credentials implements AutoCloseable {
    /// How often the files are checked. A change is used after two checks at most.
    public static final Duration RELOAD_INTERVAL = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(Credentials.class);

    private final String name;
    private final TlsFiles files;
    private final Clock clock;
    private final ScheduledExecutorService watch;
    private final ExpiryWarnings warnings;
    private volatile LoadedCredentials loaded;
    private TlsFileContents judged;
    private @Nullable TlsFileContents seen;
    private @Nullable String unreadable;

    private Credentials(String name, TlsFiles files, Clock clock) throws TlsException {
        this.name = name;
        this.files = files;
        this.clock = clock;
        this.judged = TlsFileContents.read(files);
        this.loaded = LoadedCredentials.of(judged, clock.instant());
        this.warnings = new ExpiryWarnings(name);
        // Its thread starts with its first task.
        this.watch = Executors.newSingleThreadScheduledExecutor(Credentials::daemon);
    }

    private static Thread daemon(Runnable task) {
        var thread = new Thread(task, "tls-files");
        thread.setDaemon(true);
        return thread;
    }

    /// Reads `files`, and then checks them every [#RELOAD_INTERVAL]. Logs a warning before a
    /// certificate expires, and when it has.
    ///
    /// @param name what uses them, for log lines, such as "the client port"
    /// @throws TlsException if the files cannot be used
    public static Credentials open(String name, TlsFiles files) throws TlsException {
        return open(name, files, RELOAD_INTERVAL);
    }

    /// Reads `files`, and then checks them at another interval.
    ///
    /// @throws TlsException if the files cannot be used
    @SuppressWarnings("FutureReturnValueIgnored") // It ends when they are closed.
    public static Credentials open(String name, TlsFiles files, Duration pause)
            throws TlsException {
        var credentials = new Credentials(name, files, Clock.systemUTC());
        credentials.watch.scheduleWithFixedDelay(
                credentials::look, 0, pause.toNanos(), TimeUnit.NANOSECONDS);
        return credentials;
    }

    /// Reads `files` once, for a process that ends soon. Need not be closed.
    ///
    /// @throws TlsException if the files cannot be used
    public static Credentials loadOnce(TlsFiles files) throws TlsException {
        return new Credentials("this process", files, Clock.systemUTC());
    }

    /// Reads `files`. Only the caller of [#look] checks them again.
    static Credentials unwatched(String name, TlsFiles files, Clock clock) throws TlsException {
        return new Credentials(name, files, clock);
    }

    /// The context for new connections.
    public SSLContext context() {
        return loaded.context();
    }

    /// When the shown certificate expires, or the first certificate in its chain; empty if none is
    /// shown.
    public Optional<Instant> expiry() {
        return CertificateValidity.expiry(loaded.shown());
    }

    /// When the first of the trusted authorities expires; empty if they are the JDK's defaults.
    public Optional<Instant> authorityExpiry() {
        return CertificateValidity.expiry(loaded.believed());
    }

    /// Checks the files and the time once.
    synchronized void look() {
        lookAtFiles();
        var now = clock.instant();
        var used = loaded;
        warnings.look(Stream.of(used.shown(), used.believed()).flatMap(List::stream).toList(), now);
    }

    private void lookAtFiles() {
        TlsFileContents found;
        try {
            found = TlsFileContents.read(files);
        } catch (TlsException gone) {
            seen = null;
            var why = String.valueOf(gone.getMessage());
            if (!why.equals(unreadable)) {
                unreadable = why;
                keep(why);
            }
            return;
        }
        unreadable = null;
        if (found.equals(seen) && !found.equals(judged)) {
            judge(found);
        }
        seen = found;
    }

    private void judge(TlsFileContents found) {
        judged = found;
        try {
            var loaded = LoadedCredentials.of(found, clock.instant());
            warnOfRisks(this.loaded.peer(), loaded.peer());
            this.loaded = loaded;
            LOG.info(
                    "new TLS files for {} are in use{}",
                    name,
                    expiry().map(expiry -> ", the certificate expires at " + expiry).orElse(""));
        } catch (TlsException broken) {
            keep(String.valueOf(broken.getMessage()));
        }
    }

    private void warnOfRisks(@Nullable PeerCertificate previous, @Nullable PeerCertificate next) {
        if (previous != null && next != null) {
            for (var risk : next.risksAfter(previous)) {
                LOG.warn("other members may refuse the new certificate of {}: {}", name, risk);
            }
        }
    }

    private void keep(String why) {
        LOG.warn("new TLS files for {} cannot be used, the old ones stay: {}", name, why);
    }

    /// Stops checking the files. What was read stays usable.
    @Override
    public void close() {
        watch.shutdownNow();
    }

    @Override
    public String toString() {
        return "credentials of " + name;
    }
}
