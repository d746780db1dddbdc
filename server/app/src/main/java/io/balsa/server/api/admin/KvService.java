package io.balsa.server.api.admin;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.kv.store.KvResult;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.Problem;
import io.balsa.kv.store.RangeQuery;
import io.balsa.raft.core.EntryId;
import io.balsa.raft.node.Consistency;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.api.etcd.ByteStrings;
import io.balsa.server.service.pipeline.Pipeline;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.pipeline.StoreRequests;
import io.balsa.server.service.store.RequestFailure;
import io.balsa.server.service.store.StoreAnswer;
import io.balsa.wire.v1.ExecuteRequest;
import io.balsa.wire.v1.ExecuteResponse;
import io.balsa.wire.v1.KVServiceGrpc;
import io.grpc.BindableService;
import io.grpc.StatusException;

import java.util.function.Function;

/// The gRPC service for keys, with a single method for all operations.
public record KvService(StoreRequests requests, V1Errors errors) {

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(pipeline, KVServiceGrpc.getServiceDescriptor(), errors::of)
                .unary(KVServiceGrpc.getExecuteMethod(), this::execute);
    }

    private Request<ExecuteResponse> execute(ExecuteRequest request) throws StatusException {
        var command = request.getCommandCase();
        try {
            return request(request)
                    .map(answer ->
                            KvResponses.of(command, answer)
                                    .setMemberId(requests.store().state().member().value())
                                    .build());
        } catch (IllegalArgumentException wrong) {
            throw errors.invalid(String.valueOf(wrong.getMessage()));
        }
    }

    private Request<StoreAnswer> request(ExecuteRequest request) {
        if (request.hasCompact()) {
            refuseOnce(request, "a compaction");
            return compact(KvRequests.revision(request.getCompact().getRevision()));
        }
        if (request.hasHistory()) {
            refuseOnce(request, "a read");
            var history = request.getHistory();
            return requests.history(
                    ByteStrings.bytes(history.getKey()),
                    KvRequests.changesMax(history),
                    KvRequests.consistency(request));
        }
        var operation = KvRequests.operation(request);
        if (operation instanceof RangeQuery) {
            refuseOnce(request, "a read");
            return requests.read(operation, KvRequests.consistency(request));
        }
        return requests.write(operation, KvRequests.once(request));
    }

    /// Unlike in etcd's API, it is no error if the revision is compacted already.
    private Request<StoreAnswer> compact(long revision) {
        var store = requests.store();
        var compaction = requests.compact(revision, false);
        Function<KvStore, StoreAnswer> unchanged =
                replica ->
                        new StoreAnswer(
                                new EntryId(store.state().term(), 0),
                                new KvResult.CompactResult(replica.revision()));
        return compaction.doing(call ->
                compaction
                        .action()
                        .execute(call)
                        .exceptionallyCompose(failure ->
                                RequestFailure.problem(failure) == Problem.COMPACTED
                                        ? store.ask(unchanged, Consistency.LOCAL)
                                        : failedFuture(failure)));
    }

    private static void refuseOnce(ExecuteRequest request, String what) {
        if (request.hasOnce()) {
            throw new IllegalArgumentException(what + " has no place in a session: leave once out");
        }
    }
}
