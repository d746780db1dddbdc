package io.balsa.simulator.property.keys;

import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KvResult;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.RangeRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

/// A revision can be read, unchanged, until the compaction of a later one is committed. From then
/// on, linearizable reads of it fail. An acknowledged compaction is committed, and one is rejected
/// as out of range only if it is.
public final class HistoryLastsUntilCompacted implements Property {
    private final World world;
    private final Ledger ledger;

    /// The oldest revision that must be readable.
    private long compacted;

    public HistoryLastsUntilCompacted(SimulatedCluster cluster) {
        this.world = cluster.world();
        this.ledger = cluster.ledger();
        ledger.listen(this::onCommit);
        cluster.clientNetwork()
                .observe(call ->
                        call.method().startsWith(KVGrpc.SERVICE_NAME) ? new Call(call) : null);
    }

    private void onCommit(Ledger.Commit commit) {
        if (commit.command() instanceof Command.Compact(var revision)
                && !(commit.result() instanceof KvResult.Rejected)) {
            compacted = Math.max(compacted, revision);
        }
    }

    private final class Call implements CallObserver {
        private final Start start;
        private final long compactedAtStart = compacted;
        private final long revisionAtStart = ledger.revision();
        private @Nullable Object request;

        Call(Start start) {
            this.start = start;
        }

        @Override
        public void onRequest(Object request) {
            this.request = request;
        }

        @Override
        public void onReceived(Object response) {
            if (request instanceof RangeRequest read
                    && read.getRevision() > 0
                    && read.getRangeEnd().isEmpty()
                    && response instanceof RangeResponse found) {
                checkContent(read, found);
            }
        }

        private void checkContent(RangeRequest read, RangeResponse found) {
            var key = Bytes.copyOf(read.getKey().toByteArray());
            var expected = ledger.keyValuesAt(read.getRevision()).get(key);
            var isSame =
                    expected == null
                            ? found.getCount() == 0
                            : found.getCount() == 1
                                    && found.getKvsList().stream()
                                            .allMatch(it ->
                                                    it.getModRevision() == expected.modRevision());
            require(isSame, read.getRevision(), "does not return " + expected);
        }

        @Override
        public void onClose(Status status) {
            if (request instanceof RangeRequest read && read.getRevision() > 0) {
                checkRead(read.getRevision(), !read.getSerializable(), status);
            } else if (request instanceof CompactionRequest compaction) {
                checkCompaction(compaction.getRevision(), status);
            }
        }

        private void checkRead(long revision, boolean isLinearizable, Status status) {
            if (says(status, "has been compacted")) {
                world.count("compaction: a read of a compacted revision fails");
                require(revision < compacted, revision, "fails as compacted");
            } else if (isLinearizable && says(status, "future revision")) {
                require(revision > revisionAtStart, revision, "fails as a future revision");
            } else if (isLinearizable && status.isOk()) {
                require(revision >= compactedAtStart, revision, "succeeds");
                if (revision == compactedAtStart) {
                    world.count("compaction: the oldest revision is read");
                }
            }
        }

        private void checkCompaction(long revision, Status status) {
            if (says(status, "has been compacted")) {
                require(revision <= compacted, revision, "fails as compacted");
            } else if (says(status, "future revision")) {
                require(revision > revisionAtStart, revision, "fails as a future revision");
            } else if (status.isOk()) {
                require(revision <= compacted, revision, "succeeds");
            }
        }

        private static boolean says(Status status, String text) {
            return String.valueOf(status.getDescription()).contains(text);
        }

        private void require(boolean holds, long revision, String what) {
            if (!holds) {
                world.fail(
                        HistoryLastsUntilCompacted.class,
                        "%s of revision %d at %s %s, but the history is from %d to %d"
                                .formatted(
                                        start.method(),
                                        revision,
                                        start.address(),
                                        what,
                                        compacted,
                                        ledger.revision()));
            }
        }
    }
}
