package io.balsa.simulator.workload.users;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.balsa.simulator.property.access.AccessRules;
import io.balsa.simulator.workload.WorkloadContext;

import org.jspecify.annotations.Nullable;

import java.util.Base64;
import java.util.List;

/// Tokens that no member has issued.
final class Forgeries {
    private static final String SIGNED = encode("{\"alg\":\"HS256\",\"typ\":\"JWT\"}");
    private static final String UNSIGNED = encode("{\"alg\":\"none\"}");

    /// In seconds since 1970: after every simulation.
    private static final long EXPIRY = 4_000_000_000L;

    private Forgeries() {}

    /// A token that claims to be that of `root`, or one that is malformed.
    ///
    /// @param genuine a token of another user to take the signature from, or null
    static String draw(WorkloadContext context, AccessRules rules, @Nullable String genuine) {
        var epoch = requireNonNull(rules.users().get(AccessRules.ROOT)).epoch();
        var claims =
                encode(
                        "{\"username\":\"root\",\"revision\":%d,\"exp\":%d}"
                                .formatted(epoch, EXPIRY));
        var signature = genuine == null ? "AAAA" : genuine.substring(genuine.lastIndexOf('.') + 1);
        return context.any(
                List.of(
                        String.join(".", SIGNED, claims, signature),
                        String.join(".", UNSIGNED, claims, ""),
                        String.join(".", encode("null"), encode("null"), signature),
                        String.join(
                                ".", SIGNED, encode("{\"exp\":" + Long.MAX_VALUE + "}"), signature),
                        WorkloadContext.ADMIN_TOKEN.substring(1),
                        "..",
                        ""));
    }

    private static String encode(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(UTF_8));
    }
}
