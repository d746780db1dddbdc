package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/// The blocking API for leases. `ClientLeaseTest` checks renewals and expiry in virtual time.
class LeasesIT {
    private static final Duration LONG = Duration.ofMinutes(10);

    @RegisterExtension final LiveCluster cluster = new LiveCluster();

    @Test
    void grantsShowsAndRevokesLeases() throws Exception {
        var client = cluster.client(LiveCluster.options(cluster.alone()));
        var leases = client.leases();
        var id = leases.grant(LONG).id();
        client.keys().put("a", "1", id);

        var lease = leases.status(id, true).orElseThrow();
        assertThat(lease.ttl()).isEqualTo(LONG);
        assertThat(lease.keys()).containsExactly(Bytes.of("a"));
        assertThat(leases.list()).containsExactly(id);

        leases.revoke(id);
        assertThat(client.keys().text("a")).isEmpty();
        assertThat(leases.status(id, false)).isEmpty();
        assertThat(reason(() -> leases.revoke(id))).isEqualTo(FailureReason.NOT_FOUND);
        assertThat(reason(() -> leases.keepAlive(id, _ -> {}))).isEqualTo(FailureReason.NOT_FOUND);
        assertThat(reason(() -> client.keys().put("a", "1", id)))
                .isEqualTo(FailureReason.NOT_FOUND);
    }

    @Test
    void keysKeepTheirLeaseOnlyOnRequest() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var keys = client.keys();
        var id = client.leases().grant(LONG).id();
        var key = Bytes.of("a");
        var put = Operation.put(key, Bytes.of("1"), id);

        assertThat(keys.commit(Transaction.when(Condition.absent("a")).then(put)).succeeded())
                .isTrue();
        keys.putKeepingLease(key, Bytes.of("2"));
        var kept = keys.getAndPut("a", "3").previous().orElseThrow();
        var removed = keys.getAndPut("a", "4").previous().orElseThrow();

        assertThat(kept.lease()).isEqualTo(id);
        assertThat(removed.lease()).isZero();
    }

    @Test
    void closingAKeptLeaseDeletesItsKeysAndStoppingItDoesNot() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var stopped = client.leases().keepAlive(LONG);
        try (var closed = client.leases().keepAlive(LONG)) {
            assertThat(closed.state()).isEqualTo(LeaseState.HELD);
            client.keys().put("closed", "1", closed.id());
            client.keys().put("stopped", "1", stopped.id());
        }
        stopped.stop();

        assertThat(stopped.state()).isEqualTo(LeaseState.LOST);
        assertThat(stopped.end()).isCompletedWithValue(null);
        assertThat(client.keys().text("closed")).isEmpty();
        assertThat(client.keys().text("stopped")).isPresent();
    }

    @Test
    void keepsMoreLeasesThanOneRequestCanRenew() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var id = client.leases().grant(LONG).id();
        var kept = new ArrayList<CompletableFuture<KeptLease>>();
        for (var i = 0; i < 12_000; i++) {
            kept.add(client.asyncLeases().keepAlive(id, _ -> {}));
        }
        for (var lease : kept) {
            assertThat(lease.get(60, TimeUnit.SECONDS).id()).isEqualTo(id);
        }
    }

    @Test
    void aClosedClientKeepsNothing() throws Exception {
        var client = cluster.client(List.of(cluster.alone()));
        var lease = client.leases().keepAlive(LONG);
        client.close();

        assertThat(failure(lease).reason()).isEqualTo(FailureReason.CLOSED);
        assertThat(lease.state()).isEqualTo(LeaseState.LOST);
    }

    private static FailureReason reason(Runnable call) {
        return catchThrowableOfType(CallFailure.class, call::run).reason();
    }

    private static CallFailure failure(KeptLease lease) {
        var end = lease.end().orTimeout(60, TimeUnit.SECONDS);
        var thrown = catchThrowableOfType(CompletionException.class, end::join);
        return (CallFailure) Objects.requireNonNull(thrown.getCause());
    }
}
