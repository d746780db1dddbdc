package io.balsa.server.kernel.auth;

import static io.balsa.kv.store.auth.AuthState.ROOT;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.auth.AuthChange;
import io.balsa.kv.store.auth.AuthRole;
import io.balsa.kv.store.command.Command.ChangeAuth;
import io.balsa.server.kernel.request.admission.Cancellation;
import io.balsa.server.kernel.request.admission.Requester;
import io.balsa.server.kernel.runtime.Scheduler;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;

/// Applies `auth.root_password_file` once after a start: the user `root` gets that password, and
/// authentication is enabled. Thread-safe.
///
/// It makes one change at a time, and then reads the state again. So several members can do this at
/// once, and any of them may crash halfway.
public final class RootPassword {
    private static final Logger LOG = LoggerFactory.getLogger(RootPassword.class);
    private static final long RETRY_NANOS = MILLISECONDS.toNanos(100);

    private final Login login;
    private final Scheduler clock;
    private final Requester requester = new Requester(this, this, new Cancellation());

    private final @Nullable Secret password;

    private volatile boolean isApplied;

    /// A password, which is kept out of logs.
    public record Secret(String text) {
        @Override
        public String toString() {
            return "(hidden)";
        }
    }

    private RootPassword(@Nullable Secret password, Login login, Scheduler clock) {
        this.password = password;
        this.login = login;
        this.clock = clock;
    }

    /// Starts the task that sets the password.
    ///
    /// @param password null to leave authentication as it is
    public static RootPassword start(@Nullable Secret password, Login login, Scheduler clock) {
        var task = new RootPassword(password, login, clock);
        task.isApplied = password == null;
        if (password != null) {
            clock.execute(() -> task.apply(password.text));
        }
        return task;
    }

    /// Whether authentication is about to be enabled. No client may be served until it is.
    public boolean isPending() {
        return !isApplied && !login.store().auth().isEnabled();
    }

    /// Whether `root` can log in with the configured password, or there is none.
    public boolean isApplied() {
        return isApplied;
    }

    /// Whether a client knows the configured password; true if there is none. It takes as long as a
    /// login, and shares the limits of logins, so that it does not help to guess.
    public CompletableFuture<Boolean> isKnownBy(Requester client, @Nullable String guess) {
        if (password == null || guess == null) {
            return completedFuture(password == null);
        }
        var passwords = login.passwords();
        return passwords
                .hash(client, password.text)
                .thenCompose(hash -> passwords.check(client, ROOT, guess, hash));
    }

    private void apply(String password) {
        var _ =
                login.store()
                        .catchUp()
                        .thenComposeAsync(_ -> step(password), clock)
                        .whenComplete((_, _) -> {
                            if (!isApplied) {
                                clock.schedule(() -> apply(password), RETRY_NANOS);
                            }
                        });
    }

    private CompletableFuture<?> step(String password) {
        var auth = login.store().auth();
        var root = auth.users().get(ROOT);
        if (root == null) {
            return hash(password).thenCompose(hash -> change(new AuthChange.AddUser(ROOT, hash)));
        }
        if (!root.roles().contains(AuthRole.ROOT)) {
            return change(new AuthChange.GrantRole(ROOT, AuthRole.ROOT));
        }
        return login.passwords()
                .check(requester, ROOT, password, root.passwordHash())
                .thenCompose(
                        matches -> matches ? enable(auth.isEnabled()) : changePassword(password));
    }

    private CompletableFuture<Void> changePassword(String password) {
        LOG.info("changing the password of root to the one in auth.root_password_file");
        return hash(password)
                .thenCompose(hash -> change(new AuthChange.ChangePassword(ROOT, hash)));
    }

    private CompletableFuture<Void> enable(boolean isEnabled) {
        if (isEnabled) {
            isApplied = true;
            return completedFuture(null);
        }
        LOG.info("enabling authentication, because auth.root_password_file is set");
        return change(new AuthChange.Enable(login.newTokenKey()));
    }

    private CompletableFuture<String> hash(String password) {
        return login.passwords().hash(requester, password);
    }

    private CompletableFuture<Void> change(AuthChange change) {
        return login.store().executeAsCluster(new ChangeAuth(change)).thenAccept(_ -> {});
    }
}
