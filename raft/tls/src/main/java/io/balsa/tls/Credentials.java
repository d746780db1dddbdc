package io.balsa.tls;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/// The certificate and key of this process, and the CAs that it trusts, loaded from files that may
/// be rotated while it runs.
///
/// A valid new certificate or revocation list applies to the next connection. Other changes apply
/// once two consecutive polls have found them unchanged, because a file may be half-written. Open
/// connections are unaffected. If the new files are invalid, a warning is logged once and the old
/// ones stay in use. The revocation list is the exception: while it is invalid, every certificate
/// is rejected, because the old list may lack a revocation.
///
/// Each reload creates a new [SSLContext]. Its engines resume no sessions, so every connection
/// verifies the other side's certificate.
public final class Credentials implements AutoCloseable {
    /// How often the files are polled. A change takes effect within two polls.
    public static final Duration RELOAD_INTERVAL = Duration.ofSeconds(2);

    /// The name of a value in a server's TLS session: the set of the client's certificates that a
    /// trusted CA vouches for. Anybody can append others.
    public static final String VERIFIED_CERTIFICATES = "io.balsa.tls.verified";

    private static final Logger LOG = LoggerFactory.getLogger(Credentials.class);

    private final String name;
    private final TlsFiles files;
    private final Clock clock;
    private final ScheduledExecutorService watch;
    private final ExpiryWarnings warnings;
    private volatile LoadedCredentials loaded;
    private volatile Current current;
    private volatile List<Object> stamps = List.of();
    private TlsFileContents lastLoaded;
    private @Nullable TlsFileContents lastRejected;
    private RevocationList revocations;
    private @Nullable RevocationList seenRevocations;
    private @Nullable TlsFileContents seen;
    private @Nullable String unreadable;

    private Credentials(String name, TlsFiles files, Clock clock) throws TlsException {
        this.name = name;
        this.files = files;
        this.clock = clock;
        this.lastLoaded = TlsFileContents.read(files);
        this.loaded = LoadedCredentials.of(lastLoaded, clock.instant());
        this.revocations = RevocationList.read(files.revocations());
        this.current = loaded.current(revocations);
        warnOfDefect();
        this.warnings = new ExpiryWarnings(name);
        // Its thread starts with its first task.
        this.watch = Executors.newSingleThreadScheduledExecutor(Credentials::daemon);
    }

    private static Thread daemon(Runnable task) {
        var thread = new Thread(task, "tls-files");
        thread.setDaemon(true);
        return thread;
    }

    /// Loads `files`, and then polls them every [#RELOAD_INTERVAL]. Logs a warning before a
    /// certificate expires, and when it has.
    ///
    /// @param name what uses them, for log lines, such as "the client port"
    /// @throws TlsException if the files cannot be used
    public static Credentials open(String name, TlsFiles files) throws TlsException {
        return open(name, files, RELOAD_INTERVAL);
    }

    /// Loads `files`, and then polls them at the given interval.
    ///
    /// @throws TlsException if the files cannot be used
    @SuppressWarnings("FutureReturnValueIgnored") // Cancelled by close().
    public static Credentials open(String name, TlsFiles files, Duration interval)
            throws TlsException {
        var credentials = new Credentials(name, files, Clock.systemUTC());
        credentials.watch.scheduleWithFixedDelay(
                credentials::poll, 0, interval.toNanos(), TimeUnit.NANOSECONDS);
        return credentials;
    }

    /// Loads `files` without polling them, for a short-lived process. Need not be closed.
    ///
    /// @throws TlsException if the files cannot be used
    public static Credentials loadOnce(TlsFiles files) throws TlsException {
        return new Credentials("this process", files, Clock.systemUTC());
    }

    /// Loads `files`. The caller must [#poll] them.
    static Credentials unwatched(String name, TlsFiles files, Clock clock) throws TlsException {
        return new Credentials(name, files, clock);
    }

    /// What new connections use, until the next reload.
    ///
    /// @param context for the JDK's TLS
    /// @param keys for another provider; null if this process presents no certificate
    /// @param trust for another provider
    /// @param presented the certificates of `keys`, without their issuers
    public record Current(
            SSLContext context,
            @Nullable KeyManager keys,
            TrustManager trust,
            List<X509Certificate> presented) {}

    /// The context for new connections.
    public SSLContext context() {
        return current().context();
    }

    /// Reloads the files first, if they have changed.
    public Current current() {
        var now = TlsFileContents.stamps(files);
        if (!now.equals(stamps)) {
            reloadWhatIsValid(now);
        }
        return current;
    }

    /// Leaves it to [#poll] to report problems, which may be over in a moment.
    private synchronized void reloadWhatIsValid(List<Object> now) {
        try {
            use(RevocationList.read(files.revocations()));
        } catch (TlsException broken) {
            LOG.debug("cannot use the revocation list for {} yet", name, broken);
        }
        try {
            var found = TlsFileContents.read(files);
            if (!found.equals(lastLoaded) && found.hasAuthoritiesOf(lastLoaded)) {
                use(LoadedCredentials.of(found, clock.instant()));
                lastLoaded = found;
            }
        } catch (TlsException broken) {
            LOG.debug("cannot use the TLS files for {} yet", name, broken);
        }
        stamps = now;
    }

    /// Which protocols and certificates are accepted.
    public TlsPolicy policy() {
        return files.policy();
    }

    /// The earliest expiry in this process's certificate chain; empty if it has no certificate.
    public Optional<Instant> expiry() {
        return CertificateValidity.expiry(loaded.presented());
    }

    /// The earliest expiry among the trusted CAs; empty if they are the JDK's defaults.
    public Optional<Instant> authorityExpiry() {
        return CertificateValidity.expiry(loaded.trusted());
    }

    /// Like [#expiry], but empty unless it is within two weeks, and within the last quarter of the
    /// certificate's validity period. Automatic renewal takes place before that.
    public Optional<Instant> imminentExpiry() {
        var now = clock.instant();
        return CertificateValidity.expiry(
                loaded.presented().stream().filter(each -> each.expiresSoon(now)).toList());
    }

    /// The same for the trusted CA that expires last, because the others may be its predecessors.
    public Optional<Instant> imminentAuthorityExpiry() {
        return loaded.trusted().stream()
                .max(Comparator.comparing(CertificateValidity::last))
                .filter(latest -> latest.expiresSoon(clock.instant()))
                .map(CertificateValidity::last);
    }

    /// Checks the files for changes and the certificates for expiry.
    synchronized void poll() {
        pollFiles();
        pollRevocations();
        var now = clock.instant();
        var used = loaded;
        warnings.poll(
                Stream.of(used.presented(), used.trusted()).flatMap(List::stream).toList(), now);
    }

    private void pollFiles() {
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
        if (found.equals(seen) && !found.equals(lastLoaded)) {
            reload(found);
        }
        seen = found;
    }

    /// Files that are rejected are tried again, because a certificate may not be valid yet.
    private void reload(TlsFileContents found) {
        try {
            use(LoadedCredentials.of(found, clock.instant()));
            lastLoaded = found;
        } catch (TlsException broken) {
            if (!found.equals(lastRejected)) {
                lastRejected = found;
                keep(String.valueOf(broken.getMessage()));
            }
        }
    }

    private void use(LoadedCredentials loaded) {
        warnOfRisks(this.loaded.peer(), loaded.peer());
        this.loaded = loaded;
        current = loaded.current(revocations);
        warnOfDefect();
        LOG.info(
                "reloaded the TLS files for {}{}",
                name,
                expiry().map(expiry -> ", the certificate expires at " + expiry).orElse(""));
    }

    private void pollRevocations() {
        RevocationList found;
        try {
            found = RevocationList.read(files.revocations());
        } catch (TlsException broken) {
            found = RevocationList.unusable(broken);
        }
        if (found.equals(seenRevocations)) {
            use(found);
        }
        seenRevocations = found;
    }

    private void use(RevocationList found) {
        if (!found.equals(revocations)) {
            revocations = found;
            current = loaded.current(found);
            if (found.problem() == null) {
                LOG.info("reloaded the revocation list for {}", name);
            } else {
                LOG.warn(
                        "{} rejects all certificates until this is fixed: {}",
                        name,
                        found.problem());
            }
        }
    }

    private void warnOfDefect() {
        if (loaded.defect() != null) {
            LOG.warn("{} uses a certificate that may not work: {}", name, loaded.defect());
        }
    }

    private void warnOfRisks(@Nullable PeerCertificate previous, @Nullable PeerCertificate next) {
        if (previous != null && next != null) {
            for (var risk : next.risksAfter(previous)) {
                LOG.warn("other members may reject the new certificate of {}: {}", name, risk);
            }
        }
    }

    private void keep(String why) {
        LOG.warn("cannot use the new TLS files for {}, keeping the old ones: {}", name, why);
    }

    /// Stops polling the files. The loaded credentials stay usable.
    @Override
    public void close() {
        watch.shutdownNow();
    }

    @Override
    public String toString() {
        return "credentials of " + name;
    }
}
