package io.balsa.server.api.etcd;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Membership;
import io.balsa.raft.core.MembershipEntry;
import io.balsa.raft.node.Consistency;
import io.balsa.raft.node.RaftState;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.service.membership.ClusterChange;
import io.balsa.server.service.pipeline.MembershipRequests;
import io.balsa.server.service.pipeline.Pipeline;
import io.balsa.server.service.pipeline.Request;
import io.balsa.server.service.request.PermissionCheck;
import io.balsa.server.service.store.ReplicatedStore;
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
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// etcd's membership service. Any member accepts changes.
public final class EtcdCluster {
    private static final Pattern PEER_URL = Pattern.compile("https?://([^/]+)/?");

    private final ReplicatedStore store;
    private final MembershipRequests changes;
    private final ResponseHeaders headers;
    private final Urls urls;

    /// Converts addresses into URLs.
    ///
    /// @param peer creates the URL of a member's peer address
    /// @param client returns a member's client URL, if known; called for each response
    public record Urls(UnaryOperator<String> peer, Function<MemberId, Optional<String>> client) {}

    public EtcdCluster(
            ReplicatedStore store, MembershipRequests changes, ResponseHeaders headers, Urls urls) {
        this.store = store;
        this.changes = changes;
        this.headers = headers;
        this.urls = urls;
    }

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(
                        pipeline, ClusterGrpc.getServiceDescriptor(), MemberErrors::exception)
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
        var address = address(request.getPeerURLsList());
        return changes.request(
                        new ClusterChange.AddNewMember(address, !request.getIsLearner())
                                .unconditional())
                .map(entry -> added(address, entry));
    }

    private MemberAddResponse added(String address, MembershipEntry entry) {
        var membership = entry.membership();
        var response = MemberAddResponse.newBuilder().setHeader(header());
        membership
                .addresses()
                .forEach((id, known) -> {
                    if (known.equals(address)) {
                        response.setMember(member(id, membership));
                    }
                });
        return response.addAllMembers(members(membership)).build();
    }

    private Request<MemberRemoveResponse> memberRemove(MemberRemoveRequest request)
            throws StatusException {
        return change(request.getID(), ClusterChange.Remove::new)
                .map(entry ->
                        MemberRemoveResponse.newBuilder()
                                .setHeader(header())
                                .addAllMembers(members(entry.membership()))
                                .build());
    }

    private Request<MemberPromoteResponse> memberPromote(MemberPromoteRequest request)
            throws StatusException {
        return change(request.getID(), ClusterChange.Promote::new)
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
        var request = changes.request(new ClusterChange.Immediate(wanted).unconditional());
        return request.withAction(call -> {
            var membership = store.state().membership();
            if (!membership.members().contains(id)) {
                throw EtcdErrors.MEMBER_NOT_FOUND.asException();
            }
            if (wanted instanceof ClusterChange.Promote && membership.isVoter(id)) {
                throw MemberErrors.NOT_A_LEARNER.asException();
            }
            return request.action().execute(call);
        });
    }

    private Request<MemberUpdateResponse> memberUpdate(MemberUpdateRequest request)
            throws StatusException {
        var address = new TreeMap<MemberId, String>();
        address.put(id(request.getID()), address(request.getPeerURLsList()));
        return changes.request(new ClusterChange.Move(address).unconditional())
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

    /// Extracts `10.0.0.1:2380` from `http://10.0.0.1:2380`.
    private static String address(List<String> urls) throws StatusException {
        var url = urls.size() == 1 ? PEER_URL.matcher(urls.getFirst()) : null;
        if (url == null || !url.matches()) {
            throw MemberErrors.BAD_URLS.asException();
        }
        return url.group(1);
    }

    private List<Member> members(Membership membership) {
        return membership.members().stream().map(id -> member(id, membership)).toList();
    }

    /// A learner that has never been reachable has no name, which is how etcd marks a member as
    /// unstarted.
    private Member member(MemberId id, Membership membership) {
        var isLearner = membership.learners().contains(id);
        var clientUrl = urls.client().apply(id);
        var member = Member.newBuilder().setID(id.value()).setIsLearner(isLearner);
        if (!isLearner || clientUrl.isPresent()) {
            member.setName("member-" + id);
        }
        var peerAddress = membership.addresses().get(id);
        if (peerAddress != null) {
            member.addPeerURLs(urls.peer().apply(peerAddress));
        }
        clientUrl.ifPresent(member::addClientURLs);
        return member.build();
    }
}
