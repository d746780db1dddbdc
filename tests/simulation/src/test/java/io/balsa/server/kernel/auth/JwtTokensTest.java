package io.balsa.server.kernel.auth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;

import com.auth0.jwt.JWT;
import com.auth0.jwt.algorithms.Algorithm;

import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.auth.JwtTokens.ForgeryBudget;
import io.balsa.server.main.config.ConfigException;
import io.balsa.server.main.config.ConfigReader;
import io.balsa.server.main.config.Overrides;
import io.balsa.simulator.cluster.SimulatedServer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

class JwtTokensTest {
    private static final String PRIVATE_KEY = "auth.jwt_private_key_file";
    private static final String PUBLIC_KEY = "auth.jwt_public_key_file";
    private static final String SECRET = "a shared secret\n";

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    @TempDir Path directory;

    private final RootLogin root = new RootLogin(members);

    @Test
    void aTokenOfAnotherIssuerSurvivesEnablingButNotDisabling() throws Exception {
        var server = members.alone(settings(JwtKeys.Method.HS256, PRIVATE_KEY, write(SECRET)));
        root.enable(server);
        var beforeEnabling = server.running().kernel().store().auth().revision() - 1;
        var token =
                JWT.create()
                        .withClaim("username", "root")
                        .withClaim("revision", beforeEnabling)
                        .sign(Algorithm.HMAC256(SECRET));

        assertThat(root.isAccepted(server, token)).isTrue();

        root.disableAndEnable(server, token);
        assertThat(root.isAccepted(server, token)).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void anotherMemberVerifiesTheSignature(JwtKeys.Method method) throws Exception {
        var key = method.isSymmetric() ? write(SECRET) : pem(generate(method).getPrivate());
        var servers = members.three(settings(method, PRIVATE_KEY, key));
        root.enable(servers.getFirst());
        var token = root.logIn(servers.getFirst());
        members.advance(ofSeconds(1));
        var later = root.logIn(servers.getFirst());
        var forged =
                later.replace(JWT.decode(later).getSignature(), JWT.decode(token).getSignature());

        assertThat(JWT.decode(token).getAlgorithm()).isEqualToIgnoringCase(method.name());
        assertThat(root.isAccepted(servers.getLast(), token)).isTrue();
        assertThat(root.isAccepted(servers.getLast(), forged)).isFalse();
    }

    /// Each would be verified, and take a place in the cache.
    @Test
    void otherSpellingsOfASignatureAreInvalid() throws Exception {
        var server = members.alone(symmetric());
        root.enable(server);
        var token = root.logIn(server);
        var last = token.length() - 1;
        var withUnusedBit = token.substring(0, last) + (char) (token.charAt(last) + 1);

        for (var spelling : List.of(token + "=", token + ".", token + "!", withUnusedBit)) {
            assertThat(root.isAccepted(server, spelling)).as(spelling).isFalse();
        }
    }

    @Test
    void aSignedTokenIsInvalidIfAClaimIsTooLargeOrOfTheWrongType() throws Exception {
        var server = members.alone(symmetric());
        root.enable(server);
        var keys = JwtKeys.of(JwtKeys.Method.HS256, SECRET.getBytes(UTF_8));
        var valid = Map.of("username", "root", "revision", 4, "nbf", 0, "exp", 4.5e9);
        assertThat(root.isAccepted(server, keys.sign(valid))).isTrue();

        for (var name : List.of("nbf", "revision", "password_revision")) {
            var claims = new HashMap<String, Object>(valid);
            claims.put(name, BigInteger.TWO.pow(64).add(BigInteger.valueOf(4)));
            assertThat(root.isAccepted(server, keys.sign(claims))).as("%s", claims).isFalse();
        }
        for (var name : valid.keySet()) {
            for (var wrong : Arrays.asList(null, true, List.of(), Map.of(), "4")) {
                var claims = new HashMap<String, Object>(valid);
                claims.put(name, wrong);
                assertThat(root.isAccepted(server, keys.sign(claims))).as("%s", claims).isFalse();
            }
        }
    }

    /// Some JSON parsers keep all names that they have seen, forged or not.
    @Test
    void nothingIsKeptOfAForgedToken() throws Exception {
        var server = members.alone(symmetric());
        root.enable(server);
        var name = "claim".repeat(1_000);
        var base64 = Base64.getUrlEncoder().withoutPadding();
        var header = base64.encodeToString("{\"alg\":\"HS256\"}".getBytes(UTF_8));
        var claims = base64.encodeToString("{\"a\":{\"%s\":1}}".formatted(name).getBytes(UTF_8));

        assertThat(root.isAccepted(server, header + "." + claims + ".AAAA")).isFalse();
        assertThat(root.isAccepted(server, claims + "." + header + ".AAAA")).isFalse();

        assertThat(name.intern()).as("nothing else has interned it").isSameAs(name);
    }

    @Test
    void hasEtcdsClaimsAndExpiresAlthoughItIsUsed() throws Exception {
        var server = members.alone(symmetric());
        root.enable(server);
        var token = root.logIn(server);

        var content = JWT.decode(token);
        Algorithm.HMAC256(SECRET).verify(content);
        assertThat(content.getClaim("username").asString()).isEqualTo("root");
        assertThat(content.getClaim("revision").asLong())
                .isEqualTo(server.running().replica().auth().revision());
        members.advance(ofSeconds(58));
        assertThat(root.isAccepted(server, token)).isTrue();
        members.advance(ofSeconds(2));
        assertThat(root.isAccepted(server, token)).isFalse();
    }

    /// No change of the password would revoke it.
    @Test
    void aTokenOfAFutureRevisionIsInvalid() throws Exception {
        var server = members.alone(symmetric());
        root.enable(server);

        assertThat(root.isAccepted(server, issue(9_999, Algorithm.HMAC256(SECRET)))).isFalse();
    }

    @Test
    void aNewPasswordRevokesItsOwnTokensAndThoseOfOtherIssuers() throws Exception {
        var server = members.alone(symmetric());
        root.enable(server);
        var own = root.logIn(server);
        var foreign =
                issue(server.running().replica().auth().revision(), Algorithm.HMAC256(SECRET));
        assertThat(root.isAccepted(server, foreign)).isTrue();

        root.setPasswordAgain(server, own);

        assertThat(root.isAccepted(server, own)).isFalse();
        assertThat(root.isAccepted(server, foreign)).isFalse();
    }

    @Test
    void aMemberWithOnlyThePublicKeyVerifiesButDoesNotIssue() throws Exception {
        var keys = generate(JwtKeys.Method.ES256);
        var publicKey = pem(keys.getPublic());
        var server = members.alone(settings(JwtKeys.Method.ES256, PUBLIC_KEY, publicKey));
        root.enable(server);
        var confused = Algorithm.HMAC256(Files.readAllBytes(publicKey));

        assertThat(root.isAccepted(server, issue(4, signer(keys)))).isTrue();
        assertThat(root.isAccepted(server, issue(4, confused))).isFalse();
        assertThat(root.isAccepted(server, issue(4, Algorithm.none()))).isFalse();
        assertThat(root.isAccepted(server, "..")).isFalse();
        assertThatThrownBy(() -> root.logIn(server))
                .hasMessage("UNKNOWN: auth: token signing attempted with verify-only key");
    }

    @Test
    void aNetworkThatSendsForgeriesMustRetryNewTokensASecondLater() throws Exception {
        var keys = generate(JwtKeys.Method.ES256);
        var server =
                members.alone(settings(JwtKeys.Method.ES256, PRIVATE_KEY, pem(keys.getPrivate())));
        root.enable(server);
        var known = root.logIn(server);
        var unseen = issue(4, signer(keys));

        server.host().offsetWallClock(Duration.ofMinutes(1).toNanos());
        sendForgeries(server, signer(generate(JwtKeys.Method.ES256)));
        server.host().offsetWallClock(0); // A step of the clock does not prolong it.

        assertThatThrownBy(() -> root.isAccepted(server, unseen))
                .hasMessageContaining("too many requests");
        assertThat(root.isAccepted(server, known)).isTrue();
        members.advance(ofSeconds(1));
        assertThat(root.isAccepted(server, unseen)).isTrue();
    }

    @Test
    void forgeriesDelayNoTokenThatIsCheapToVerify() throws Exception {
        var server = members.alone(symmetric());
        root.enable(server);

        sendForgeries(server, Algorithm.HMAC256("?"));

        assertThat(root.isAccepted(server, issue(4, Algorithm.HMAC256(SECRET)))).isTrue();
    }

    @Test
    void forgeriesCostOtherNetworksNothing() throws Exception {
        var budget = new ForgeryBudget(() -> 0);

        for (var network = 0; network < 1_000; network++) {
            assertThat(budget.permits(network, "forged " + network)).isTrue();
            budget.charge(network, "forged " + network);
        }
    }

    private void sendForgeries(SimulatedServer server, Algorithm forger) {
        members.advance(ofSeconds(members.now().toSeconds() + 1).minus(members.now()));
        for (var forgery = 0; forgery < ForgeryBudget.PER_NETWORK_MAX; forgery++) {
            assertThat(root.isAccepted(server, issue(forgery, forger))).isFalse();
        }
    }

    private static Algorithm signer(KeyPair keys) {
        return Algorithm.ECDSA256((ECPrivateKey) keys.getPrivate());
    }

    @Test
    void rejectsUnsuitableKeysAtStartup() throws Exception {
        var key = pem(generate(JwtKeys.Method.ES256).getPrivate());
        var mismatched = settings(JwtKeys.Method.ES256, PRIVATE_KEY, key);
        mismatched.put(PUBLIC_KEY, pem(generate(JwtKeys.Method.ES256).getPublic()).toString());

        assertInvalid(mismatched, "does not belong to");
        assertInvalid(settings(JwtKeys.Method.ES384, PRIVATE_KEY, key), "ES384 does not work");
        assertInvalid(settings(JwtKeys.Method.HS256, PUBLIC_KEY, key), "needs a key");
        assertInvalid(settings(JwtKeys.Method.HS256, PRIVATE_KEY, write("")), "is empty");
        assertInvalid(settings(JwtKeys.Method.RS256, PRIVATE_KEY, directory), "cannot read");
        assertInvalid(Map.of(PRIVATE_KEY, key.toString()), "set auth.token");
    }

    private static void assertInvalid(Map<String, String> more, String message) {
        var settings = Overrides.of(VirtualMembers.settings(1, 1, more));
        assertThatThrownBy(() -> ConfigReader.read(null, settings))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }

    /// A token as etcd issues it.
    private static String issue(long revision, Algorithm algorithm) {
        return JWT.create()
                .withClaim("username", "root")
                .withClaim("revision", revision)
                .withClaim("exp", 4_000_000_000L)
                .sign(algorithm);
    }

    private Map<String, String> symmetric() throws IOException {
        return settings(JwtKeys.Method.HS256, PRIVATE_KEY, write(SECRET));
    }

    private static Map<String, String> settings(JwtKeys.Method method, String key, Path file) {
        var settings =
                new HashMap<>(Map.of("auth.token", method.name(), "auth.token_ttl_secs", "60"));

        settings.put(key, file.toString());
        return settings;
    }

    private static KeyPair generate(JwtKeys.Method method) throws Exception {
        return switch (method) {
            case ES256 -> generate("EC", 256);
            case ES384 -> generate("EC", 384);
            case ES512 -> generate("EC", 521);
            case EDDSA -> generate("Ed25519", 255);
            default -> generate("RSA", 1_536); // Quick to generate, and enough for PS512.
        };
    }

    private static KeyPair generate(String algorithm, int bits) throws Exception {
        var generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    private Path pem(Key key) throws IOException {
        var label = key.getFormat().equals("X.509") ? "PUBLIC KEY" : "PRIVATE KEY";
        var content = Base64.getMimeEncoder().encodeToString(key.getEncoded());
        return write("-----BEGIN %s-----\n%s\n-----END %s-----\n".formatted(label, content, label));
    }

    private Path write(String content) throws IOException {
        return Files.writeString(Files.createTempFile(directory, "key", ""), content);
    }
}
