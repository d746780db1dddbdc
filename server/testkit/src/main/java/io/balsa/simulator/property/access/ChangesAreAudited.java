package io.balsa.simulator.property.access;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.model.Bytes;
import io.balsa.server.kernel.pipeline.AuditSink;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.wire.etcd.DeleteRangeRequest;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.RequestOp;
import io.balsa.wire.etcd.TxnRequest;
import io.balsa.wire.v1.ExecuteRequest;

import org.slf4j.event.Level;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Before a member acknowledges a change or a login, or sends a backup, its audit log has an entry
/// for that client. The entry names every key that the request may write.
public final class ChangesAreAudited implements Property {
    /// The methods that are audited whatever their request is. Transactions may be read-only.
    private static final Pattern ALWAYS_AUDITED =
            Pattern.compile(
                    """
                    .*/(Compact | LeaseGrant | Grant | LeaseRevoke | Snapshot
                      | Lock | Unlock | SeedRunner | Proclaim | Resign
                      | Member(Add | Remove | Update | Promote) | MoveLeader
                      | AddLearner | Promote | ChangeMembership | Remove | Move | Transfer
                      | Authenticate | AuthEnable | AuthDisable | RotateTokenKey
                      | (User | Role)(Add | Delete | Change.* | Grant.* | Revoke.*))
                    """,
                    Pattern.COMMENTS);

    private final SimulatedCluster cluster;

    /// The lines of each member, by its client address.
    private final Map<String, List<String>> logs = new HashMap<>();

    /// Observes the calls of all workloads. No member may have started yet.
    public ChangesAreAudited(SimulatedCluster cluster) {
        this.cluster = cluster;
        cluster.auditTo(member -> new ChangeLog(logOf(member.address())));
        cluster.clientNetwork().observe(AuditedCall::new);
    }

    private List<String> logOf(String address) {
        return logs.computeIfAbsent(address, _ -> new ArrayList<>());
    }

    /// Like `logging.audit = "changes"`.
    private record ChangeLog(List<String> lines) implements AuditSink {
        @Override
        public boolean isEnabled(Level level) {
            return level == Level.INFO;
        }

        @Override
        public void write(Level level, String line) {
            lines.add(line);
        }
    }

    private final class AuditedCall implements CallObserver {
        private final Start call;
        private final List<String> log;
        private final int earlierLines;
        private List<String> writes = List.of();
        private boolean hasResponded;

        AuditedCall(Start call) {
            this.call = call;
            this.log = logOf(call.address());
            this.earlierLines = log.size();
        }

        @Override
        public void onRequest(Object request) {
            writes = writes(request).toList();
        }

        @Override
        public void onSent(Object response) {
            if (!hasResponded
                    && (!writes.isEmpty() || ALWAYS_AUDITED.matcher(call.method()).matches())) {
                checkLog();
            }
            hasResponded = true;
        }

        private void checkLog() {
            cluster.world().count("audit: an entry is required");
            var from = " at " + call.ip().getHostAddress() + ":";
            var entries =
                    log.subList(earlierLines, log.size()).stream()
                            .filter(line -> line.contains(from) && line.endsWith(": allowed"))
                            .toList();
            if (entries.stream().noneMatch(this::namesAllWrites)) {
                cluster.world()
                        .fail(
                                ChangesAreAudited.class,
                                "%s has served %s %s of %s, but its audit log has only %s"
                                        .formatted(
                                                call.address(),
                                                call.method(),
                                                writes,
                                                call.client(),
                                                entries));
            }
        }

        /// A range begins with a bracket.
        private boolean namesAllWrites(String entry) {
            return writes.stream().allMatch(entry.replace("delete [", "delete ")::contains);
        }
    }

    /// How an entry names the writes of a request.
    private static Stream<String> writes(Object request) {
        return switch (request) {
            case PutRequest put -> write("put", put.getKey());
            case DeleteRangeRequest delete -> write("delete", delete.getKey());
            case TxnRequest txn ->
                    Stream.concat(txn.getSuccessList().stream(), txn.getFailureList().stream())
                            .flatMap(ChangesAreAudited::writes);
            case RequestOp op when op.hasRequestPut() -> writes(op.getRequestPut());
            case RequestOp op when op.hasRequestDeleteRange() -> writes(op.getRequestDeleteRange());
            case RequestOp op when op.hasRequestTxn() -> writes(op.getRequestTxn());
            case ExecuteRequest v1 when v1.hasPut() -> write("put", v1.getPut().getKey());
            case ExecuteRequest v1 when v1.hasDelete() -> write("delete", v1.getDelete().getKey());
            default -> Stream.empty();
        };
    }

    private static Stream<String> write(String verb, ByteString key) {
        return Stream.of(verb + " " + Bytes.owning(key.toByteArray()));
    }
}
