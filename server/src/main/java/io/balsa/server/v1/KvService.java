package io.balsa.server.v1;

import io.balsa.kv.store.KvResult.Rejected;
import io.balsa.kv.store.Operation;
import io.balsa.kv.store.Problem;
import io.balsa.kv.store.RangeQuery;
import io.balsa.server.etcd.ByteStrings;
import io.balsa.server.group.ReplicatedStore;
import io.balsa.server.group.RequestFailure;
import io.balsa.server.group.StoreAnswer;
import io.balsa.server.port.EventLoops;
import io.balsa.server.port.GrpcReplies;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.ExecuteResponse;
import io.balsa.wire.v1.KVServiceGrpc;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;

import java.util.concurrent.CompletableFuture;

/// The gRPC service for keys, with a single method for all operations.
public final class KvService extends KVServiceGrpc.KVServiceImplBase {
    private final ReplicatedStore store;
    private final V1Errors errors;
    private final GrpcReplies replies;

    public KvService(ReplicatedStore store, MemberAddressLookup addresses) {
        this.store = store;
        this.errors = new V1Errors(store::state, addresses);
        this.replies = new GrpcReplies(errors::of);
    }

    @Override
    public void execute(ExecuteRequest request, StreamObserver<ExecuteResponse> client) {
        replies.answer(
                client, () -> ask(request), answer -> form(request, answer), StoreAnswer::isSmall);
    }

    private CompletableFuture<StoreAnswer> ask(ExecuteRequest request) throws StatusException {
        try {
            return switch (request.getCommandCase()) {
                case COMPACT -> {
                    refuseOnce(request, "a compaction");
                    var revision = KvRequests.revision(request.getCompact().getRevision());
                    yield store.compact(revision, false);
                }
                case HISTORY -> {
                    refuseOnce(request, "a read");
                    var history = request.getHistory();
                    yield store.history(
                            ByteStrings.bytes(history.getKey()),
                            KvRequests.changesMax(history),
                            KvRequests.consistency(request));
                }
                default -> execute(KvRequests.operation(request), request);
            };
        } catch (IllegalArgumentException wrong) {
            throw errors.invalid(String.valueOf(wrong.getMessage()));
        }
    }

    private CompletableFuture<StoreAnswer> execute(Operation operation, ExecuteRequest request) {
        if (!(operation instanceof RangeQuery)) {
            return store.write(operation, KvRequests.once(request));
        }
        refuseOnce(request, "a read");
        return store.read(operation, KvRequests.consistency(request), EventLoops.current());
    }

    private static void refuseOnce(ExecuteRequest request, String what) {
        if (request.hasOnce()) {
            throw new IllegalArgumentException(what + " has no place in a session: leave once out");
        }
    }

    private ExecuteResponse form(ExecuteRequest request, StoreAnswer answer)
            throws StatusException {
        if (answer.result() instanceof Rejected(_, var problem)
                && !(problem == Problem.COMPACTED && request.hasCompact())) {
            throw errors.of(RequestFailure.of(problem));
        }
        return KvResponses.of(request.getCommandCase(), answer)
                .setMemberId(store.state().member().value())
                .build();
    }
}
