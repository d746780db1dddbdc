package io.balsa.server.api.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;

import io.balsa.server.port.http.BadRequest;
import io.balsa.wire.etcd.LeaseGrantRequest;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.etcd.WatchRequest;

import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;

/// Any JSON is either parsed or rejected. `-Dmutations.seconds=3600` runs for an hour.
class MutatedRequestsTest {
    private static final long SECONDS = Long.getLong("mutations.seconds", 1);

    private static final Map<Message, String> REQUESTS =
            Map.of(
                    TxnRequest.getDefaultInstance(),
                    """
                    {"compare":[{"key":"YQ==","target":"VERSION","result":"EQUAL","version":"0"}],
                     "success":[{"requestPut":{"key":"YQ==","value":"Yg==","lease":"7"}}],
                     "failure":[{"request_range":{"key":"YQ==","limit":1,"keys_only":true}}]}\
                    """,
                    WatchRequest.getDefaultInstance(),
                    """
                    {"create_request":{"key":"AA==","range_end":"AA==","filters":["NOPUT"]}}
                    {"progress_request":{}} {"cancel_request":{"watch_id":"9"}}\
                    """,
                    LeaseGrantRequest.getDefaultInstance(),
                    "{\"TTL\":60,\"ID\":\"7\"}");

    private static final String[] FRAGMENTS = {
        "{", "}", "[", "]", ",", ":", "\"", "null", "true", "-1", "1e999", "\\u0000", "é", " ", "{}"
    };

    private final SplittableRandom random = new SplittableRandom(Long.getLong("mutations.seed", 1));

    private String mutated(String valid) {
        var text = new StringBuilder(valid);
        for (var i = random.nextInt(1, 4); i > 0; i--) {
            var from = random.nextInt(text.length());
            var to = Math.min(text.length(), from + random.nextInt(random.nextBoolean() ? 3 : 30));
            var chunk =
                    random.nextInt(4) == 0
                            ? text.substring(from, to).repeat(random.nextInt(1, 50))
                            : FRAGMENTS[random.nextInt(FRAGMENTS.length)];
            text.replace(from, to, chunk);
        }
        return text.toString();
    }

    @Test
    void areReadOrRejected() throws Exception {
        for (var request : REQUESTS.entrySet()) {
            assertThat(read(request.getValue(), request.getKey())).as(request.getValue()).isTrue();
            var end = System.nanoTime() + Duration.ofSeconds(SECONDS).toNanos();
            var rejected = 0;
            while (System.nanoTime() < end || rejected < 100) {
                rejected += read(mutated(request.getValue()), request.getKey()) ? 0 : 1;
            }
        }
    }

    private static boolean read(String json, Message prototype) {
        try {
            return !RequestReader.read(ByteBuffer.wrap(json.getBytes(UTF_8)), prototype, false)
                    .isEmpty();
        } catch (BadRequest told) {
            return false;
        }
    }
}
