package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.balsa.client.RangeQuery.Content;
import io.balsa.server.Server;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

class KeysIT {
    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    @Test
    void putsGetsAndDeletes() throws Exception {
        var keys = cluster.client(List.of(cluster.alone())).keys();

        var first = keys.getAndPut("a", "1");
        var second = keys.getAndPut("a", "2");

        assertThat(first.previous()).isEmpty();
        assertThat(first.origin().member()).isEqualTo(1);
        assertThat(value(second.previous())).isEqualTo("1");
        assertThat(second.origin().revision()).isEqualTo(first.origin().revision() + 1);
        assertThat(keys.text("a")).contains("2");
        assertThat(keys.delete(KeyRange.of(Bytes.of("a"))).count()).isEqualTo(1);
        assertThat(keys.delete(KeyRange.of(Bytes.of("a"))).count()).isZero();
        assertThat(keys.text("a")).isEmpty();
    }

    @Test
    void readsWhatWasWrittenOnEveryMemberWithEveryConsistency() throws Exception {
        var servers = cluster.three();
        var keys = cluster.client(servers).keys();
        for (var round = 0; round < 6; round++) {
            var value = "" + round;
            keys.put("k", value);
            for (var consistency : List.of(Consistency.LINEARIZABLE, Consistency.FOLLOWER)) {
                assertThat(value(read(keys, consistency).first()))
                        .as(consistency.name())
                        .isEqualTo(value);
            }
        }
    }

    @Test
    void spreadsFollowerReadsRoundRobin() throws Exception {
        var servers = cluster.three();
        var options =
                ClientOptions.of(LiveCluster.endpoints(servers).split(","))
                        .withTimeout(LiveCluster.TIMEOUT)
                        .withAttemptTimeout(LiveCluster.TIMEOUT);
        var keys = cluster.client(options).keys();
        var contacted =
                List.of(1, 2, 3).stream()
                        .map(_ -> read(keys, Consistency.FOLLOWER))
                        .map(response -> response.origin().member());

        assertThat(contacted).containsExactlyInAnyOrder(1L, 2L, 3L);
    }

    @Test
    void readsLocallyWhereThereIsNoQuorum() throws Exception {
        var servers = cluster.three();
        var last = servers.getLast();
        var keys = cluster.client(List.of(last)).keys();
        keys.put("k", "v");
        servers.stream().limit(2).forEach(Server::close);

        assertThat(value(read(keys, Consistency.LOCAL).first())).isEqualTo("v");
        var brief = keys.withTimeout(Duration.ofMillis(1_500));
        var read =
                catchThrowableOfType(
                        CallFailure.class, () -> read(brief, Consistency.LINEARIZABLE));
        var write = catchThrowableOfType(CallFailure.class, () -> brief.put("k", "w"));

        assertThat(read.reason()).isEqualTo(FailureReason.TIMED_OUT);
        assertThat(read.mayHaveBeenApplied()).isFalse();
        assertThat(read).hasMessageContaining(LiveCluster.endpointOf(last) + ": ");
        assertThat(write.reason()).isEqualTo(FailureReason.TIMED_OUT);
    }

    @Test
    void writesOnlyIfTheConditionHolds() throws Exception {
        var keys = cluster.client(List.of(cluster.alone())).keys();

        assertThat(keys.putIfAbsent("k", "1")).isTrue();
        assertThat(keys.putIfAbsent("k", "2")).isFalse();
        assertThat(keys.replace("k", "1", "2")).isTrue();
        assertThat(keys.replace("k", "1", "3")).isFalse();

        var read = keys.get("k").orElseThrow();
        var change =
                Transaction.when(Condition.unchanged(read))
                        .then(Operation.put("k", "3"), Operation.put("other", "1"))
                        .otherwise(Operation.get("k"));
        assertThat(keys.commit(change).succeeded()).isTrue();
        var late = keys.commit(change);
        assertThat(late.succeeded()).isFalse();
        assertThat(value(late.page(0).first())).isEqualTo("3");
        assertThat(keys.delete("k")).isTrue();
        assertThat(keys.delete("k")).isFalse();
    }

    @Test
    void readsRanges() throws Exception {
        var keys = cluster.client(List.of(cluster.alone())).keys();
        for (var key : List.of("a1", "a2", "a3", "b")) {
            keys.put(key, "v");
        }

        var all = RangeQuery.of(KeyRange.startingWith(Bytes.of("a")));
        var two = keys.range(all.limit(2));
        var names = keys.range(all.with(Content.KEYS).with(Consistency.LOCAL));

        assertThat(two.keyValues())
                .extracting(keyValue -> keyValue.name())
                .containsExactly("a1", "a2");
        assertThat(two.more()).isTrue();
        assertThat(names.keyValues()).hasSize(3).allMatch(keyValue -> keyValue.value().isEmpty());
        assertThat(keys.range(all.with(Content.COUNT)).count()).isEqualTo(3);
        assertThat(keys.range(RangeQuery.of(KeyRange.ALL)).count()).isEqualTo(4);
    }

    @Test
    void rejectsAnInvalidRequest() throws Exception {
        var keys = cluster.client(List.of(cluster.alone())).keys();

        var failure = catchThrowableOfType(CallFailure.class, () -> keys.put("", "v"));

        assertThat(failure.reason()).isEqualTo(FailureReason.INVALID);
        assertThat(failure.mayHaveBeenApplied()).isFalse();
    }

    private static KvResponse.Page read(Keys keys, Consistency consistency) {
        return keys.range(RangeQuery.of(KeyRange.of("k")).with(consistency));
    }

    private static String value(Optional<KeyValue> keyValue) {
        return keyValue.orElseThrow().text();
    }
}
