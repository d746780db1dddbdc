package io.balsa.server.kernel.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.server.kernel.request.admission.Cancellation;
import io.balsa.server.kernel.request.admission.Requester;
import io.balsa.server.kernel.runtime.TestRuntime;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

@Order(1) // Slow classes start first.
class PasswordsTest {

    private final AtomicLong now = new AtomicLong();
    private final TestRuntime runtime = new TestRuntime(now::get);
    private final Passwords passwords = new Passwords(runtime, 10, 1_000, Long.MAX_VALUE);
    private final Requester here = new Requester("here", 1, new Cancellation());

    @AfterEach
    void close() {
        runtime.close();
    }

    @Test
    void verifiesItsOwnHashesAndThoseOfEtcd() {
        var hash = passwords.hash(here, "secret").join();
        var others = "$2a$10$KBCwKxOzLha2MUDgW0PjXe5iC0KgerkTIWLGUoONajjj98vdFiyt2";

        assertThat(passwords.hash(here, "secret").join()).isNotEqualTo(hash);
        assertThat(passwords.check(here, "root", "secret", hash).join()).isTrue();
        assertThat(passwords.check(here, "root", "Secret", hash).join()).isFalse();
        assertThat(passwords.check(here, "root", "secret", "").join()).isFalse();
        assertThat(passwords.check(here, "root", "secret", others).join()).isTrue();
        assertThat(passwords.check(here, "root", "Secret", others).join()).isFalse();
        assertThat(Passwords.isHash(others)).isTrue();
        assertThat(Passwords.isHash(hash)).isTrue();
        assertThat(hash).startsWith("$2a$10$");
        assertThat(Passwords.isHash(hash.replace("$10$", "$31$"))).isFalse();
        assertThat(Passwords.isHash(hash + "A")).isFalse();
    }

    /// etcd's Go client logs in again for every watch and every keep-alive stream.
    @Test
    void aCachedLoginDoesNotQueueBehindAttacksOnOtherUsers() {
        var ofAnn = loggedIn("ann", "word");
        var ofRoot = loggedIn("root", "secret");

        IntStream.range(0, 2_000).forEach(guess -> guess("secret" + guess, ofRoot));

        assertThat(passwords.check(here, "ann", "word", ofAnn)).isCompletedWithValue(true);
    }

    /// Otherwise an attacker could skip the hash: a password that is not accepted immediately is
    /// wrong.
    @Test
    void throttlesTheRightPasswordTooDuringPasswordGuessing() {
        var hash = loggedIn("root", "secret");
        IntStream.range(0, 2_000).forEach(guess -> guess("secret" + guess, hash));

        var right = passwords.check(here, "root", "secret", hash);

        assertThat(right.state()).isNotEqualTo(Future.State.SUCCESS);
        now.addAndGet(Passwords.SUSPICION_NANOS);
        assertThat(passwords.check(here, "root", "secret", hash)).isCompletedWithValue(true);
    }

    @Test
    void aUserWhosePasswordIsBeingGuessedLogsInFromAnotherConnection() {
        var hash = loggedIn("root", "secret");
        IntStream.range(0, 2_000).forEach(guess -> guess("secret" + guess, hash));

        assertThat(
                        passwords
                                .check(
                                        new Requester("here", 2, new Cancellation()),
                                        "root",
                                        "secret",
                                        hash)
                                .join())
                .isTrue();
        assertThat(
                        passwords
                                .check(
                                        new Requester("there", 3, new Cancellation()),
                                        "root",
                                        "secret",
                                        hash)
                                .join())
                .isTrue();
    }

    @Test
    void aPasswordThatWasRightIsWrongForAnotherHash() {
        loggedIn("root", "secret");
        var after = passwords.hash(here, "other").join();

        assertThat(passwords.check(here, "root", "secret", after).join()).isFalse();
        assertThat(passwords.check(here, "root", "secret", "").join()).isFalse();
    }

    private void guess(String password, String hash) {
        var _ = passwords.check(here, "root", password, hash);
    }

    /// The hash of a password that has been used.
    private String loggedIn(String user, String password) {
        var hash = passwords.hash(here, password).join();
        assertThat(passwords.check(here, user, password, hash).join()).isTrue();
        now.addAndGet(Passwords.SUSPICION_NANOS);
        return hash;
    }
}
