package io.balsa.server.api.admin;

import io.balsa.kv.store.model.MemberAttributes;
import io.balsa.raft.RaftState;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.server.kernel.membership.Address;
import io.balsa.server.kernel.request.NotAMember;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.wire.v1.ErrorDetail;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.Reason;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/// Adds the trailer with the [ErrorDetail] to each call that ends with a [RequestFailure].
///
/// @param state this member's view of the cluster
public record ErrorDetails(Supplier<RaftState> state, MemberAddressLookup addresses)
        implements ServerInterceptor {
    /// Clients accept trailers of a few kilobytes, and a message may quote the request.
    private static final int MESSAGE_CHARS_MAX = 1_000;

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return next.startCall(
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        if (status.getCause() instanceof RequestFailure failure) {
                            trailers.put(Reason.TRAILER, detail(failure, status));
                        }
                        super.close(status, trailers);
                    }
                },
                headers);
    }

    private ErrorDetail detail(RequestFailure failure, Status status) {
        var now = state.get();
        var isOutside =
                failure.reason() == Reason.NO_LEADER && NotAMember.rejectionReason(now) != null;
        var detail =
                ErrorDetail.newBuilder()
                        .setReason((isOutside ? Reason.NOT_A_MEMBER : failure.reason()).name())
                        .setMayHaveHappened(failure.mayHaveBeenApplied());
        var leader = now.leader();
        if (leader != null) {
            detail.setLeader(addresses.of(leader, now.membership()));
        }
        var message = String.valueOf(failure.getMessage());
        if (!message.equals(status.getDescription())) {
            detail.setMessage(message.substring(0, Math.min(message.length(), MESSAGE_CHARS_MAX)));
        }
        return detail.build();
    }

    /// Looks up member addresses for responses.
    ///
    /// @param cluster the cluster name
    /// @param clientAddresses returns a member's client address, if known; called for each response
    /// @param attributes the replicated names of the members
    public record MemberAddressLookup(
            String cluster,
            Function<MemberId, Optional<Address>> clientAddresses,
            Supplier<SortedMap<MemberId, MemberAttributes>> attributes) {
        MemberAddress of(MemberId member, Membership membership) {
            var contact =
                    MemberAddress.newBuilder()
                            .setId(member.value())
                            .setName(
                                    attributes
                                            .get()
                                            .getOrDefault(member, MemberAttributes.NONE)
                                            .name())
                            .setPeerAddress(membership.addresses().getOrDefault(member, ""));
            clientAddresses
                    .apply(member)
                    .ifPresent(client -> contact.setClientAddress(client.toString()));
            return contact.build();
        }
    }
}
