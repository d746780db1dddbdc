package io.balsa.server.api.etcd;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.balsa.kv.store.command.Command.SetPeerUrls;
import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.Consistency;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange;
import io.balsa.server.kernel.membership.PeerUrls;
import io.balsa.server.kernel.pipeline.MembershipRequests;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.request.PermissionCheck;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.server.kernel.store.ReplicatedStore;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.Member;
import io.balsa.wire.etcd.MemberAddRequest;
import io.balsa.wire.etcd.MemberAddResponse;
import io.balsa.wire.etcd.MemberListRequest;
import io.balsa.wire.etcd.MemberListResponse;
import io.balsa.wire.etcd.MemberPromoteRequest;
import io.balsa.wire.etcd.MemberPromoteResponse;
import io.balsa.wire.etcd.MemberRemoveRequest;
import io.balsa.wire.etcd.MemberRemoveResponse;
import io.balsa.wire.etcd.MemberUpdateRequest;
import io.balsa.wire.etcd.MemberUpdateResponse;
import io.balsa.wire.etcd.ResponseHeader;
import io.grpc.BindableService;
import io.grpc.StatusException;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// etcd's membership service. Any member accepts changes.
public final class EtcdCluster {
    private final ReplicatedStore store;
    private final MembershipRequests changes;
    private final Function<MemberId, MemberAttributes> directory;
    private final ResponseHeaders headers;
    private final UnaryOperator<String> usualPeerUrl;
    private final boolean isStrict;

    /// @param usualPeerUrl the URL of a peer address for which no other has been given
    /// @param isStrict whether the leader rejects an addition or a removal that would have to wait
    public EtcdCluster(
            io.balsa.server.kernel.member.Kernel self,
            ResponseHeaders headers,
            UnaryOperator<String> usualPeerUrl,
            boolean isStrict) {
        this.store = self.store();
        this.changes = self.membership();
        this.directory = self.publication()::attributesOf;
        this.headers = headers;
        this.usualPeerUrl = usualPeerUrl;
        this.isStrict = isStrict;
    }

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(
                        pipeline, ClusterGrpc.getServiceDescriptor(), EtcdErrors::ofMembership)
                .unary(ClusterGrpc.getMemberListMethod(), this::memberList)
                .unary(ClusterGrpc.getMemberAddMethod(), this::memberAdd)
                .unary(ClusterGrpc.getMemberRemoveMethod(), this::memberRemove)
                .unary(ClusterGrpc.getMemberPromoteMethod(), this::memberPromote)
                .unary(ClusterGrpc.getMemberUpdateMethod(), this::memberUpdate);
    }

    private Request<MemberListResponse> memberList(MemberListRequest request) {
        var consistency = request.getLinearizable() ? Consistency.LINEARIZABLE : Consistency.LOCAL;
        return Request.of(call ->
                store.query(call, PermissionCheck.USER, _ -> store.state(), consistency)
                        .thenApplyAsync(this::list, call.executor()));
    }

    private MemberListResponse list(RaftState state) {
        return MemberListResponse.newBuilder()
                .setHeader(headers.of(state.term()))
                .addAllMembers(members(state.membership()))
                .build();
    }

    private Request<MemberAddResponse> memberAdd(MemberAddRequest request) throws StatusException {
        var urls = peerUrls(request.getPeerURLsList());
        var address = urls.address().toString();
        var add = new ClusterChange.AddNewMember(address, !request.getIsLearner());
        return withUrls(isStrict ? new ClusterChange.Immediate(add) : add, urls)
                .map(entry ->
                        MemberAddResponse.newBuilder()
                                .setHeader(header())
                                .setMember(member(memberAt(urls, entry), entry.membership()))
                                .addAllMembers(members(entry.membership()))
                                .build());
    }

    /// The membership holds one address for each member. Its URLs follow in the store.
    private Request<MembershipEntry> withUrls(ClusterChange change, PeerUrls urls) {
        var request = changes.request(change.unconditional());
        return request.withAction(call ->
                request.action().execute(call).thenCompose(entry -> storeUrls(urls, entry)));
    }

    private CompletableFuture<MembershipEntry> storeUrls(PeerUrls urls, MembershipEntry entry) {
        var id = memberAt(urls, entry);
        return store.executeAsCluster(new SetPeerUrls(id, urls.urls()))
                .thenApply(_ -> entry)
                .exceptionallyCompose(failure -> failedFuture(RequestFailure.afterWrite(failure)));
    }

    private static MemberId memberAt(PeerUrls urls, MembershipEntry entry) {
        return entry.membership().addresses().entrySet().stream()
                .filter(member -> member.getValue().equals(urls.address().toString()))
                .findFirst()
                .orElseThrow()
                .getKey();
    }

    private Request<MemberRemoveResponse> memberRemove(MemberRemoveRequest request)
            throws StatusException {
        return change(request.getID(), ids -> new ClusterChange.Remove(ids, !isStrict))
                .map(entry ->
                        MemberRemoveResponse.newBuilder()
                                .setHeader(header())
                                .addAllMembers(members(entry.membership()))
                                .build());
    }

    private Request<MemberPromoteResponse> memberPromote(MemberPromoteRequest request)
            throws StatusException {
        return change(
                        request.getID(),
                        ids -> new ClusterChange.Immediate(new ClusterChange.Promote(ids)))
                .map(entry ->
                        MemberPromoteResponse.newBuilder()
                                .setHeader(header())
                                .addAllMembers(members(entry.membership()))
                                .build());
    }

    /// Changes a current member. In etcd, repeating a removal or a promotion is an error.
    private Request<MembershipEntry> change(
            long number, Function<SortedSet<MemberId>, ClusterChange> change)
            throws StatusException {
        var id = id(number);
        var wanted = change.apply(new TreeSet<>(Set.of(id)));
        var request = changes.request(wanted.unconditional());
        return request.withAction(call -> {
            var membership = store.state().membership();
            if (!membership.members().contains(id)) {
                throw EtcdErrors.MEMBER_NOT_FOUND.asException();
            }
            var isPromotion = !(wanted instanceof ClusterChange.Remove);
            if (isPromotion && membership.isVoter(id)) {
                throw EtcdErrors.NOT_A_LEARNER.asException();
            }
            var changed = request.action().execute(call);
            return isPromotion ? changed.exceptionallyCompose(EtcdErrors::ofPromotion) : changed;
        });
    }

    private Request<MemberUpdateResponse> memberUpdate(MemberUpdateRequest request)
            throws StatusException {
        var urls = peerUrls(request.getPeerURLsList());
        var address = new TreeMap<MemberId, String>();
        address.put(id(request.getID()), urls.address().toString());
        return withUrls(new ClusterChange.Move(address), urls)
                .map(entry ->
                        MemberUpdateResponse.newBuilder()
                                .setHeader(header())
                                .addAllMembers(members(entry.membership()))
                                .build());
    }

    private ResponseHeader header() {
        return headers.of(store.state().term());
    }

    private static MemberId id(long number) throws StatusException {
        if (number <= 0) {
            throw EtcdErrors.MEMBER_NOT_FOUND.asException();
        }
        return MemberId.of(number);
    }

    private static PeerUrls peerUrls(List<String> urls) throws StatusException {
        try {
            return new PeerUrls(urls);
        } catch (IllegalArgumentException invalid) {
            throw EtcdErrors.BAD_URLS.withCause(invalid).asException();
        }
    }

    private List<Member> members(Membership membership) {
        return membership.members().stream().map(id -> member(id, membership)).toList();
    }

    /// A member that was added as a voter is shown as one, although it is a learner until it has
    /// caught up. Until then it has no name, which is how etcd marks a member as unstarted.
    private Member member(MemberId id, Membership membership) {
        var attributes = directory.apply(id);
        var address = membership.addresses().getOrDefault(id, "");
        return Member.newBuilder()
                .setID(id.value())
                .setName(attributes.name())
                .addAllPeerURLs(
                        PeerUrls.describe(attributes.peerUrls(), address)
                                ? attributes.peerUrls()
                                : List.of(usualPeerUrl.apply(address)))
                .addAllClientURLs(attributes.clientUrls())
                .setIsLearner(
                        membership.learners().contains(id) && !membership.promotable().contains(id))
                .build();
    }
}
