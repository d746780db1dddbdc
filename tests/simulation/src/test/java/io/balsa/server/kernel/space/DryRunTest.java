package io.balsa.server.kernel.space;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.store.auth.Principal;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.Compare;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KvResult.TxnResult;
import io.balsa.kv.store.model.Operation.Put;
import io.balsa.kv.store.model.Operation.Txn;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.server.kernel.request.CallerContext;
import io.balsa.server.kernel.runtime.ServiceRuntime;
import io.balsa.simulator.cluster.SimulatedServer;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// The dry run of a large transaction compares the values of a view, which may be cleaned away.
class DryRunTest {
    private static final int KEYS = 30;

    @RegisterExtension final VirtualMembers members = new VirtualMembers();
    private final SimulatedServer server =
            members.alone(Map.of("internal.file_bytes", "65536", "internal.cache_bytes", "0"));
    private final StoreClient client = new StoreClient(members, server);

    @Test
    void readsValuesThatAreCompactedMeanwhile() throws Exception {
        putAll("a");
        var caller = new SlowCaller();
        var compare = new Compare.OfValue(KeyRange.ALL, Compare.Relation.LESS, Bytes.of("z"));
        var put = new Put(Bytes.of("done"), Bytes.of(""), false);
        var store = server.running().kernel().store();
        var write = store.write(caller, new Txn(List.of(compare), List.of(put), List.of()), null);

        members.await(caller.dryRun).call();

        assertThat(members.await(write).result())
                .isInstanceOfSatisfying(
                        TxnResult.class, txn -> assertThat(txn.succeeded()).isTrue());
        assertThat(store.pins()).isZero();
    }

    private long putAll(String letter) {
        var revision = 0L;
        for (var key = 0; key < KEYS; key++) {
            revision = client.put("key-" + key, letter.repeat(50_000));
        }
        return revision;
    }

    /// Its dry run is called by the test, and pauses after it has taken its view.
    private final class SlowCaller implements CallerContext {
        final CompletableFuture<Callable<?>> dryRun = new CompletableFuture<>();

        @Override
        public <T> CompletableFuture<T> dryRun(long keys, Callable<T> task) {
            var result = new CompletableFuture<T>();
            dryRun.complete(() -> result.complete(task.call()));
            return result;
        }

        @Override
        public <T> T await(CompletableFuture<T> future) {
            var view = members.await(future);
            client.compact(putAll("b"));
            members.advance(Duration.ofSeconds(20));
            return view;
        }

        @Override
        public Principal principal() {
            return Principal.ANONYMOUS;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public @Nullable Executor eventLoop() {
            return null;
        }

        @Override
        public ServiceRuntime runtime() {
            return server.running().process();
        }

        @Override
        public <T> CompletableFuture<T> compute(Callable<T> task) {
            throw new AssertionError("the result has no values to read");
        }

        @Override
        public <T> CompletableFuture<T> encode(Callable<T> task) {
            throw new AssertionError("the result is not encoded");
        }
    }
}
