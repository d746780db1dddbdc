package io.balsa.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.raft.testkit.certificate.TestAuthority;

import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECNamedCurves;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Security;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.InvalidKeySpecException;
import java.util.Base64;

class PemTest {
    @ParameterizedTest
    @ValueSource(strings = {"EC", "RSA", "Ed25519"})
    void readsKeysWithSurroundingText(String algorithm) throws Exception {
        var keys = newKeys(algorithm);
        var publicKey = block("PUBLIC KEY", keys.getPublic().getEncoded());

        var pem = bytes("Keys of a member\n" + publicKey + pkcs8(keys.getPrivate()) + "and more");

        assertThat(Pem.privateKey(pem)).isEqualTo(keys.getPrivate());
        assertThat(Pem.publicKey(pem)).isEqualTo(keys.getPublic());
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA PRIVATE KEY", "PRIVATE KEY"})
    void readsPkcs1WhateverItsLabel(String label) throws Exception {
        var key = newKeys("RSA").getPrivate();
        var pkcs1 = PrivateKeyInfo.getInstance(key.getEncoded()).getPrivateKey().getOctets();

        assertThat(Pem.privateKey(bytes(block(label, pkcs1)))).isEqualTo(key);
        assertThat(Security.getProvider("BC")).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"secp256r1", "secp384r1", "secp521r1"})
    void readsSec1AfterItsParameters(String name) throws Exception {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(name));
        var key = (java.security.interfaces.ECPrivateKey) generator.generateKeyPair().getPrivate();
        var curve = SECNamedCurves.getOID(name);
        var sec1 = new ECPrivateKey(key.getParams().getOrder().bitLength(), key.getS(), curve);
        var pem =
                block("EC PARAMETERS", curve.getEncoded())
                        + block("EC PRIVATE KEY", sec1.getEncoded());

        var read = (java.security.interfaces.ECPrivateKey) Pem.privateKey(bytes(pem));

        assertThat(read.getS()).isEqualTo(key.getS());
        assertThat(read.getParams().getOrder()).isEqualTo(key.getParams().getOrder());
    }

    @Test
    void readsAPublicKeyInPkcs1() throws Exception {
        var key = newKeys("RSA").getPublic();
        var pkcs1 = SubjectPublicKeyInfo.getInstance(key.getEncoded()).getPublicKeyData();

        assertThat(Pem.publicKey(bytes(block("RSA PUBLIC KEY", pkcs1.getOctets())))).isEqualTo(key);
    }

    @Test
    void readsThePublicKeyOfACertificate() throws Exception {
        var pem = bytes(TestAuthority.named("ours").certificate());

        assertThat(Pem.publicKey(pem)).isEqualTo(Pem.certificates(pem).getFirst().getPublicKey());
    }

    @Test
    void recognizesAnEncryptedKeyInPkcs1() {
        var pem =
                """
                -----BEGIN RSA PRIVATE KEY-----
                Proc-Type: 4,ENCRYPTED
                DEK-Info: AES-128-CBC,00000000000000000000000000000000

                MHc=
                -----END RSA PRIVATE KEY-----
                """;

        assertThatThrownBy(() -> Pem.privateKey(bytes(pem))).hasMessageStartingWith("is encrypted");
    }

    @Test
    void rejectsAKeyOfAnotherKind() throws Exception {
        var key = newKeys("X25519").getPrivate();

        assertThatThrownBy(() -> Pem.privateKey(bytes(pkcs8(key))))
                .isInstanceOf(InvalidKeySpecException.class)
                .hasMessageContainingAll("EC", "RSA");
    }

    @Test
    void rejectsAKeyThatIsCutOff() throws Exception {
        var key = pkcs8(newKeys("EC").getPrivate());

        for (var length = 0; length < key.length() - 1; length++) {
            var cut = bytes(key.substring(0, length));
            assertThatThrownBy(() -> Pem.privateKey(cut))
                    .isInstanceOf(InvalidKeySpecException.class);
        }
    }

    @Test
    void rejectsAKeyWhoseMiddleIsMissing() throws Exception {
        var key = pkcs8(newKeys("RSA").getPrivate());

        var lines = bytes(key.replaceFirst("(?s)\\n.{64}\\r?\\n", "\n"));

        assertThatThrownBy(() -> Pem.privateKey(lines)).isInstanceOf(InvalidKeySpecException.class);
    }

    private static KeyPair newKeys(String algorithm) throws Exception {
        var generator = KeyPairGenerator.getInstance(algorithm);
        if (algorithm.equals("RSA")) {
            generator.initialize(1_024); // Longer ones take many seconds.
        }
        return generator.generateKeyPair();
    }

    private static String pkcs8(Key key) {
        return block("PRIVATE KEY", key.getEncoded());
    }

    private static String block(String label, byte[] der) {
        var lines = Base64.getMimeEncoder(64, bytes("\n")).encodeToString(der);
        return "-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, lines, label);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(US_ASCII);
    }
}
