package io.balsa.scenarios.hostile;

import static io.balsa.scenarios.hostile.AttackRun.call;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.scenarios.hostile.RawHttp.Request;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.KVGrpc;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/// Attacks that try to get access. Each reports a violation if it does.
final class Intrusions {
    /// What a browser sends after DNS rebinding.
    static final Request FOREIGN_HOST = new Request("GET /state", "other.test:2379", "", "");

    private static final int GUESSERS = 2_000;

    /// The number of the first guess with the right password: by then, any queue of logins is full.
    private static final int FIRST_RIGHT_GUESS = 1_000;

    private static final int GUESSES_PER_RIGHT_ONE = 500;

    /// A member that limits guesses still checks about one in a hundred, and that may be the right
    /// one. This many accepted in a row are not chance: they have bypassed the limit.
    private static final int ACCEPTED_IN_A_ROW = 3;

    private static final String HMAC = "HmacSHA256";
    private static final String ROOT_CLAIMS =
            "{\"username\":\"root\",\"revision\":3,\"exp\":4000000000}";

    private Intrusions() {}

    /// Guesses the password of root, who has logged in at every member before.
    static void passwordGuessing(AttackRun run) {
        var channels = run.connectToAll("");
        var guesses = new AtomicInteger();
        var acceptedInARow = new AtomicInteger();
        var right = User.ROOT.credentials();
        run.repeat(
                GUESSERS,
                Duration.ofSeconds(2),
                member -> {
                    var number = guesses.incrementAndGet();
                    var isRight =
                            number >= FIRST_RIGHT_GUESS && number % GUESSES_PER_RIGHT_ONE == 0;
                    var guess =
                            isRight
                                    ? right
                                    : right.toBuilder().setPassword("guess-" + number).build();
                    var status =
                            call(
                                    channels.get(member),
                                    AuthGrpc.getAuthenticateMethod(),
                                    guess.toByteArray());
                    var isAccepted = status.equals("OK");
                    if (isAccepted && !isRight) {
                        run.violation("a wrong password was accepted");
                    }
                    if (isRight
                            && acceptedInARow.updateAndGet(count -> isAccepted ? count + 1 : 0)
                                    >= ACCEPTED_IN_A_ROW) {
                        run.violation("the password of root was found");
                    }
                    return isRight ? "right password " + status : status;
                });
    }

    /// Reads with forged and malformed tokens. They must be rejected, and not by an exception.
    static void forgedTokens(AttackRun run) {
        var channels = run.connectToAll("");
        var range = Dataset.range(Dataset.STATE_PREFIX + 0).toByteArray();
        for (var token : forgeries(run.token(User.HOSTILE))) {
            run.once(member -> {
                var channel = Rpc.withToken(channels.get(member), token);
                var status = call(channel, KVGrpc.getRangeMethod(), range);
                if (List.of("OK", "INTERNAL", "UNKNOWN").contains(status)) {
                    run.violation("gRPC status %s for the token %s".formatted(status, token));
                }
                return status;
            });
            var request = new Request("GET /kv/data%2F0", token, "").encode();
            run.once(member -> {
                var status = run.http(member).call(request);
                if (List.of("200", "500").contains(status)) {
                    run.violation("HTTP status %s for the token %s".formatted(status, token));
                }
                return status;
            });
        }
    }

    /// With authentication, a member may respond to any host, but without keys. [Scenario] sends
    /// the same request before authentication is enabled.
    static void foreignHost(AttackRun run) {
        run.once(member -> {
            try (var socket = run.http(member).send(FOREIGN_HOST.encode())) {
                var status = RawHttp.status(socket);
                var rest = new String(socket.getInputStream().readAllBytes(), US_ASCII);
                if (rest.contains(Dataset.STATE_PREFIX)) {
                    run.violation("GET /state shows keys to a foreign host");
                }
                return status;
            }
        });
    }

    private static List<String> forgeries(String validToken) {
        var claims = base64(ROOT_CLAIMS);
        var unsigned = base64("{\"alg\":\"HS256\",\"typ\":\"JWT\"}") + "." + claims;
        return List.of(
                unsigned + "." + signWithHashOfNothing(unsigned),
                unsigned + ".",
                base64("{\"alg\":\"none\"}") + "." + claims + ".",
                validToken.replaceFirst("\\.[^.]*", "." + claims),
                base64("null") + "." + base64("null") + ".",
                base64("[]") + "." + base64("[]") + ".",
                "..",
                "root");
    }

    private static String signWithHashOfNothing(String unsigned) {
        try {
            var mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(MessageDigest.getInstance("SHA-256").digest(), HMAC));
            return base64(mac.doFinal(unsigned.getBytes(US_ASCII)));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every JDK has " + HMAC, missing);
        }
    }

    private static String base64(String text) {
        return base64(text.getBytes(US_ASCII));
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
