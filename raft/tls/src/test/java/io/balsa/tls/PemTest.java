package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.util.Base64;

class PemTest {
    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA"})
    void readsAKeyWithSurroundingText(String algorithm) throws Exception {
        var key = newKey(algorithm);

        assertThat(Pem.key(bytes("Key of a member\n" + text(key) + "\nand more"))).isEqualTo(key);
    }

    @Test
    void rejectsAKeyOfAnotherKind() throws Exception {
        var key = newKey("Ed25519");

        assertThatThrownBy(() -> Pem.key(bytes(text(key))))
                .isInstanceOf(InvalidKeySpecException.class)
                .hasMessageContaining("EC", "RSA");
    }

    @Test
    void rejectsAKeyThatIsCutOff() throws Exception {
        var key = text(newKey("EC"));

        for (var length = 0; length < key.length() - 1; length++) {
            var cut = bytes(key.substring(0, length));
            assertThatThrownBy(() -> Pem.key(cut)).isInstanceOf(InvalidKeySpecException.class);
        }
    }

    @Test
    void rejectsAKeyWhoseMiddleIsMissing() throws Exception {
        var key = text(newKey("RSA"));

        var lines = bytes(key.replaceFirst("(?s)\\n.{64}\\r?\\n", "\n"));

        assertThatThrownBy(() -> Pem.key(lines)).isInstanceOf(InvalidKeySpecException.class);
    }

    private static PrivateKey newKey(String algorithm) throws Exception {
        var generator = KeyPairGenerator.getInstance(algorithm);
        if (algorithm.equals("RSA")) {
            generator.initialize(2_048); // Longer ones take many seconds.
        }
        return generator.generateKeyPair().getPrivate();
    }

    private static String text(PrivateKey key) {
        return "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder(64, bytes("\n")).encodeToString(key.getEncoded())
                + "\n-----END PRIVATE KEY-----";
    }

    private static byte[] bytes(String text) {
        return text.getBytes(US_ASCII);
    }
}
