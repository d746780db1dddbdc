package io.balsa.server.api.etcd;

import static io.balsa.server.kernel.codec.ByteStrings.bytes;

import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.api.binding.ServerStream;
import io.balsa.server.kernel.codec.ByteStrings;
import io.balsa.server.kernel.codec.EtcdMessages;
import io.balsa.server.kernel.lock.ClientElections;
import io.balsa.server.kernel.lock.ClientElections.Leader;
import io.balsa.server.kernel.lock.ElectionObservation;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.wire.etcd.CampaignRequest;
import io.balsa.wire.etcd.CampaignResponse;
import io.balsa.wire.etcd.ElectionGrpc;
import io.balsa.wire.etcd.LeaderKey;
import io.balsa.wire.etcd.LeaderRequest;
import io.balsa.wire.etcd.LeaderResponse;
import io.balsa.wire.etcd.ProclaimRequest;
import io.balsa.wire.etcd.ProclaimResponse;
import io.balsa.wire.etcd.ResignRequest;
import io.balsa.wire.etcd.ResignResponse;
import io.grpc.BindableService;
import io.grpc.Status;
import io.grpc.StatusException;

/// etcd's election service.
public record EtcdElection(ClientElections elections, ResponseHeaders headers) {
    private static final Status LEADER_NOT_PROVIDED =
            Status.UNKNOWN.withDescription("\"leader\" field must be provided");

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(pipeline, ElectionGrpc.getServiceDescriptor(), EtcdErrors::of)
                .unary(ElectionGrpc.getCampaignMethod(), this::campaign)
                .unary(ElectionGrpc.getProclaimMethod(), this::proclaim)
                .unary(ElectionGrpc.getResignMethod(), this::resign)
                .unary(
                        ElectionGrpc.getLeaderMethod(),
                        request -> elections.leader(bytes(request.getName())).map(this::response))
                .serverStreaming(ElectionGrpc.getObserveMethod(), this::observe);
    }

    /// The encoder must not retain the request, because the client may wait a long time.
    private Request<CampaignResponse> campaign(CampaignRequest request) {
        return elections
                .campaign(bytes(request.getName()), bytes(request.getValue()), request.getLease())
                .map(holder ->
                        CampaignResponse.newBuilder()
                                .setHeader(headers.of(holder.term(), holder.revision()))
                                .setLeader(
                                        LeaderKey.newBuilder()
                                                .setName(ByteStrings.string(holder.name()))
                                                .setKey(ByteStrings.string(holder.key()))
                                                .setRev(holder.createRevision())
                                                .setLease(holder.lease()))
                                .build());
    }

    private Request<ProclaimResponse> proclaim(ProclaimRequest request) throws StatusException {
        var leader = leader(request.hasLeader(), request.getLeader());
        return elections
                .proclaim(bytes(leader.getKey()), leader.getRev(), bytes(request.getValue()))
                .map(reply -> ProclaimResponse.newBuilder().setHeader(headers.of(reply)).build());
    }

    private Request<ResignResponse> resign(ResignRequest request) throws StatusException {
        var leader = leader(request.hasLeader(), request.getLeader());
        return elections
                .resign(bytes(leader.getKey()), leader.getRev())
                .map(reply -> ResignResponse.newBuilder().setHeader(headers.of(reply)).build());
    }

    private static LeaderKey leader(boolean isProvided, LeaderKey leader) throws StatusException {
        if (!isProvided) {
            throw LEADER_NOT_PROVIDED.asException();
        }
        return leader;
    }

    private LeaderResponse response(Leader leader) {
        return LeaderResponse.newBuilder()
                .setHeader(headers.of(leader.term(), leader.revision()))
                .setKv(EtcdMessages.keyValue(leader.keyValue()))
                .build();
    }

    private Request<?> observe(LeaderRequest request, ServerStream<LeaderResponse> client) {
        return elections.observe(
                bytes(request.getName()),
                new ElectionObservation.Observer() {
                    @Override
                    public boolean isReady() {
                        return client.isReady();
                    }

                    @Override
                    public void onReady(Runnable listener) {
                        client.onReady(listener);
                    }

                    @Override
                    public void onLeader(Leader leader) {
                        client.send(response(leader));
                    }

                    @Override
                    public void onEnd(Throwable reason) {
                        client.fail(reason);
                    }
                });
    }
}
