package io.balsa.simulator.property.access;

import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.network.CallObserver;
import io.balsa.simulator.property.Property;
import io.balsa.wire.etcd.CompactionRequest;
import io.balsa.wire.etcd.HashKVResponse;
import io.balsa.wire.etcd.HashResponse;
import io.balsa.wire.etcd.LeaderResponse;
import io.balsa.wire.etcd.LeaseKeepAliveResponse;
import io.balsa.wire.etcd.LeaseTimeToLiveResponse;
import io.balsa.wire.etcd.MemberRemoveRequest;
import io.balsa.wire.etcd.RangeResponse;
import io.balsa.wire.etcd.RangeStreamResponse;
import io.balsa.wire.etcd.TxnResponse;
import io.balsa.wire.etcd.WatchResponse;
import io.balsa.wire.v1.ExecuteResponse;
import io.balsa.wire.v1.LeaseStatusResponse;
import io.grpc.Status;

import java.util.ArrayDeque;
import java.util.Queue;

/// Every response is permitted by a version of the rules that it may reflect.
///
/// A member that lags may decide by rules that were since replaced, but never by rules older than:
///
/// - those under which the data in the response was written;
/// - those that the member had when the request was sent;
/// - those that it had to catch up to after its start ([CatchUpTargets]);
/// - for writes, linearizable reads and administration, the latest when the request was sent.
///
/// This holds for each response of a stream, so a stream loses access together with its user.
public final class NoResponseWithoutPermission implements Property {
    private final SimulatedCluster cluster;
    private final AccessHistory history;
    private final CatchUpTargets targets;

    public NoResponseWithoutPermission(
            SimulatedCluster cluster, AccessHistory history, CatchUpTargets targets) {
        this.cluster = cluster;
        this.history = history;
        this.targets = targets;
        cluster.clientNetwork()
                .observe(call ->
                        Requirement.isPublic(call.method()) ? null : new ObservedCall(call));
    }

    /// @param oldest the oldest auth revision that may decide it
    private record Request(Object message, Requirement requirement, long oldest) {}

    private final class ObservedCall implements CallObserver {
        private final Start call;

        /// A keep-alive stream has a response for each request. Any other call is judged by its
        /// first request: a user with limited permissions creates one watch per stream.
        private final Queue<Request> requests = new ArrayDeque<>();

        ObservedCall(Start call) {
            this.call = call;
        }

        @Override
        public void onRequest(Object message) {
            var requirement = Requirement.of(call.method(), message, cluster.ledger());
            var oldest =
                    requirement.isLinearizable()
                            ? history.latest().revision()
                            : authRevisionAt(call.address());
            requests.add(new Request(message, requirement, oldest));
        }

        @Override
        public void onSent(Object response) {
            var request =
                    response instanceof LeaseKeepAliveResponse ? requests.poll() : requests.peek();
            if (request == null) {
                return;
            }
            if (response instanceof WatchResponse watch && watch.getCanceled()) {
                if (!watch.getCreated() && !isPermitted(request.requirement, history.latest())) {
                    cluster.world().count("users: an open watch loses its permission");
                }
                return;
            }
            judge(
                    isOfMissingLease(response) ? Requirement.ANY_USER : request.requirement,
                    Math.max(request.oldest, history.authRevisionOf(revisionOf(response))));
        }

        /// Users attempt a compaction and a removal that cannot succeed, so that they do no harm
        /// when they are permitted. Only an authorized caller may learn why they fail.
        @Override
        public void onClose(Status status) {
            var request = requests.peek();
            var code = status.getCode();
            if (request != null
                    && ((request.message instanceof MemberRemoveRequest
                                    && code == Status.Code.NOT_FOUND)
                            || (request.message instanceof CompactionRequest
                                    && code == Status.Code.OUT_OF_RANGE))) {
                judge(request.requirement, request.oldest);
            } else if (code == Status.Code.PERMISSION_DENIED) {
                cluster.world().count("users: a permission is denied");
            }
        }

        private void judge(Requirement requirement, long oldest) {
            if (isPermitted(requirement, history.latest())) {
                return;
            }
            if (history.since(oldest).anyMatch(rules -> isPermitted(requirement, rules))) {
                cluster.world().count("users: a response under rules that were since replaced");
                return;
            }
            cluster.world()
                    .fail(
                            NoResponseWithoutPermission.class,
                            "%s served %s to %s (%s), against auth revisions %d to %d"
                                    .formatted(
                                            cluster.memberAt(call.address()),
                                            call.method(),
                                            call.client(),
                                            history.credentialIn(call.headers()),
                                            oldest,
                                            history.latest().revision()));
        }

        private boolean isPermitted(Requirement requirement, AccessRules rules) {
            return requirement.permits().test(rules.rightsOf(history.credentialIn(call.headers())));
        }
    }

    private long authRevisionAt(String address) {
        var member = cluster.memberAt(address);
        var applied =
                member != null && member.isUp() ? member.running().replica().auth().revision() : 0;
        return Math.max(applied, targets.of(address).authRevision());
    }

    /// Any user may learn that a lease does not exist.
    private static boolean isOfMissingLease(Object response) {
        return switch (response) {
            case LeaseKeepAliveResponse renewal -> renewal.getTTL() <= 0;
            case LeaseTimeToLiveResponse status -> status.getTTL() < 0;
            case LeaseStatusResponse status -> !status.hasLease();
            default -> false;
        };
    }

    /// The revision whose data a response reveals; 0 if it has no data.
    private static long revisionOf(Object response) {
        return switch (response) {
            case RangeResponse range -> range.getHeader().getRevision();
            case RangeStreamResponse chunk -> revisionOf(chunk.getRangeResponse());
            case TxnResponse txn -> txn.getHeader().getRevision();
            case WatchResponse watch when watch.getEventsCount() > 0 ->
                    watch.getEventsList().getLast().getKv().getModRevision();
            case LeaderResponse leader -> leader.getKv().getModRevision();
            case HashResponse hash -> hash.getHeader().getRevision();
            case HashKVResponse hash -> hash.getHashRevision();
            case ExecuteResponse executed -> executed.getRevision();
            default -> 0;
        };
    }
}
