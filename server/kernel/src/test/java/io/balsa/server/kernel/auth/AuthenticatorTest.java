package io.balsa.server.kernel.auth;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.auth.Principal;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuthenticatorTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CN=",
                "O=root",
                "",
                "CN=mal,CN=root",
                "CN=root,CN=mal",
                "CN=root+CN=mal",
                "CN=,CN=root",
                "CN=#0404726f6f74"
            })
    void aCertificateWithoutExactlyOneCommonNameIsNoUser(String subject) {
        assertThat(Authenticator.user(subject)).isEqualTo(Principal.ANONYMOUS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CN=ann", "CN=ann,O=x", "OU=a+CN=ann", "CN=ann,O=CN\\=root"})
    void theCommonNameIsTheUser(String subject) {
        assertThat(Authenticator.user(subject)).isEqualTo(new Principal.User("ann"));
    }
}
