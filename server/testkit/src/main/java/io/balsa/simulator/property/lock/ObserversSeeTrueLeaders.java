package io.balsa.simulator.property.lock;

import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.kernel.codec.ByteStrings;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.wire.etcd.ElectionGrpc;
import io.balsa.wire.etcd.LeaderRequest;
import io.balsa.wire.etcd.LeaderResponse;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.function.Predicate;

/// `Leader` and `Observe` report only keys that were first in the election's queue, with the value
/// that they had then. No report is older than its call, or than the previous report of the call.
public final class ObserversSeeTrueLeaders implements Property {
    private final LockHistory history;

    public ObserversSeeTrueLeaders(SimulatedCluster cluster, LockHistory history) {
        this.history = history;
        cluster.clientNetwork()
                .observe(call ->
                        call.method().startsWith(ElectionGrpc.SERVICE_NAME)
                                ? new Observation(call.client(), cluster.ledger().revision())
                                : null);
    }

    private final class Observation implements CallObserver {
        private final String client;
        private long revision;
        private boolean isOfThisElection;

        Observation(String client, long revision) {
            this.client = client;
            this.revision = revision;
        }

        @Override
        public void onRequest(Object request) {
            isOfThisElection =
                    request instanceof LeaderRequest leader
                            && leader.getName().equals(history.name());
        }

        @Override
        public void onSent(Object response) {
            if (isOfThisElection && response instanceof LeaderResponse leader) {
                var kv = leader.getKv();
                history.world().count("elections: a leader is observed");
                expect(
                        "%s of revision %d leads"
                                .formatted(kv.getKey().toStringUtf8(), kv.getModRevision()),
                        first ->
                                first != null
                                        && first.key().equals(ByteStrings.bytes(kv.getKey()))
                                        && first.value().equals(ByteStrings.bytes(kv.getValue()))
                                        && first.modRevision() == kv.getModRevision());
            }
        }

        @Override
        public void onClose(Status status) {
            if (isOfThisElection && "election: no leader".equals(status.getDescription())) {
                expect("there is no leader", Objects::isNull);
            }
        }

        private void expect(String report, Predicate<@Nullable KeyValue> isReported) {
            for (var head : history.headsSince(revision)) {
                if (isReported.test(head.keyValue())) {
                    revision = head.revision();
                    return;
                }
            }
            history.world()
                    .fail(
                            ObserversSeeTrueLeaders.class,
                            "%s is told that %s, which has not been true since revision %d"
                                    .formatted(client, report, revision));
        }
    }
}
