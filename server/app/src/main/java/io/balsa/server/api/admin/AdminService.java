package io.balsa.server.api.admin;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.kv.store.auth.AuthChange;
import io.balsa.kv.store.command.Command;
import io.balsa.raft.Subscription;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.server.api.admin.ErrorDetails.MemberAddressLookup;
import io.balsa.server.api.binding.GrpcService;
import io.balsa.server.api.binding.ServerStream;
import io.balsa.server.kernel.auth.Login;
import io.balsa.server.kernel.health.HealthMonitor;
import io.balsa.server.kernel.health.ReadinessProbe;
import io.balsa.server.kernel.member.Kernel;
import io.balsa.server.kernel.membership.ClusterAdmin;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange;
import io.balsa.server.kernel.membership.ClusterAdmin.ClusterChange.Conditional;
import io.balsa.server.kernel.pipeline.MembershipRequests;
import io.balsa.server.kernel.pipeline.Pipeline;
import io.balsa.server.kernel.pipeline.Request;
import io.balsa.server.kernel.pipeline.StoreRequests;
import io.balsa.server.kernel.request.RequestFailure;
import io.balsa.wire.v1.AddLearnerRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.ChangeMembershipRequest;
import io.balsa.wire.v1.InitRequest;
import io.balsa.wire.v1.MemberAddress;
import io.balsa.wire.v1.MemberStatus;
import io.balsa.wire.v1.MembershipResponse;
import io.balsa.wire.v1.MoveRequest;
import io.balsa.wire.v1.PromoteRequest;
import io.balsa.wire.v1.Reason;
import io.balsa.wire.v1.RemoveRequest;
import io.balsa.wire.v1.RotateTokenKeyResponse;
import io.balsa.wire.v1.SnapshotResponse;
import io.balsa.wire.v1.TransferRequest;
import io.balsa.wire.v1.TransferResponse;
import io.grpc.BindableService;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The gRPC service for the administration of this member and its cluster.
public final class AdminService implements AutoCloseable {
    /// Each watcher costs a message for every change. The limit applies per budget owner.
    private static final int WATCHERS_MAX = 64;

    private final ClusterAdmin admin;
    private final MembershipRequests changes;
    private final StoreRequests requests;
    private final ReadinessProbe readiness;
    private final HealthMonitor health;
    private final Login login;
    private final String peerAddress;

    private final AdminResponses responses;

    /// The watchers, with their owners.
    private final Map<StatusWatcher, Object> watchers =
            Collections.synchronizedMap(new LinkedHashMap<>());

    /// @param peerAddress the member's peer address
    public AdminService(Kernel member, MemberAddressLookup addresses, String peerAddress) {
        this.admin = member.membership().admin();
        this.changes = member.membership();
        this.requests = member.requests();
        this.readiness = member.probes().readiness();
        this.health = member.health();
        this.login = member.login();
        this.peerAddress = peerAddress;

        this.responses = new AdminResponses(addresses);
    }

    public BindableService bind(Pipeline pipeline) {
        return new GrpcService(pipeline, AdminServiceGrpc.getServiceDescriptor())
                .unary(AdminServiceGrpc.getStatusMethod(), _ -> Request.immediate(this::status))
                .unary(AdminServiceGrpc.getHealthMethod(), _ -> Request.immediate(health::verdict))
                .serverStreaming(AdminServiceGrpc.getWatchMethod(), (_, client) -> watch(client))
                .unary(AdminServiceGrpc.getInitMethod(), this::init)
                .unary(
                        AdminServiceGrpc.getAddLearnerMethod(),
                        request -> change(() -> AdminRequests.of(request)))
                .unary(
                        AdminServiceGrpc.getPromoteMethod(),
                        request -> change(() -> AdminRequests.of(request)))
                .unary(
                        AdminServiceGrpc.getChangeMembershipMethod(),
                        request -> change(() -> AdminRequests.of(request)))
                .unary(
                        AdminServiceGrpc.getRemoveMethod(),
                        request -> change(() -> AdminRequests.of(request)))
                .unary(
                        AdminServiceGrpc.getMoveMethod(),
                        request -> change(() -> AdminRequests.of(request)))
                .unary(AdminServiceGrpc.getTransferMethod(), this::transfer)
                .unary(AdminServiceGrpc.getSnapshotMethod(), _ -> snapshot())
                .unary(AdminServiceGrpc.getRotateTokenKeyMethod(), _ -> rotateTokenKey());
    }

    private MemberStatus status() {
        return responses.of(admin.state(), readiness.isReady());
    }

    private Request<StatusWatcher> watch(ServerStream<MemberStatus> client) {
        return Request.of(call -> {
            if (Collections.frequency(List.copyOf(watchers.values()), call.owner())
                    >= WATCHERS_MAX) {
                throw RequestFailure.rejected(
                        Reason.OVERLOADED,
                        "too many status watches by one client, the limit is " + WATCHERS_MAX);
            }
            var watcher = new StatusWatcher(client, watchers::remove);
            watchers.put(watcher, call.owner());
            watcher.follow(admin, this::status);
            return completedFuture(watcher);
        });
    }

    /// Ends the streams of all watchers.
    @Override
    public void close() {
        var stopping =
                RequestFailure.rejected(
                        Reason.STOPPED, "this member is shutting down: use another member");
        List.copyOf(watchers.keySet()).forEach(watcher -> watcher.fail(stopping));
    }

    private Request<MembershipResponse> init(InitRequest request) throws RequestFailure {
        return changes.bootstrap(valid(() -> first(request.getMembersList())))
                .map(this::membership);
    }

    private SortedMap<MemberId, String> first(List<io.balsa.wire.v1.MemberAddress> members) {
        var self = admin.state().member();
        var first = new TreeMap<>(AdminRequests.addresses(members));
        if (first.isEmpty() || first.getOrDefault(self, " ").isEmpty()) {
            first.put(self, peerAddress);
        }
        return first;
    }

    private Request<MembershipResponse> change(Supplier<Conditional> wanted) throws RequestFailure {
        return changes.request(valid(wanted)).map(this::membership);
    }

    private <T> T valid(Supplier<T> request) throws RequestFailure {
        try {
            return request.get();
        } catch (IllegalArgumentException wrong) {
            throw RequestFailure.invalid(String.valueOf(wrong.getMessage()));
        }
    }

    private MembershipResponse membership(MembershipEntry entry) {
        return MembershipResponse.newBuilder()
                .setMembership(responses.membership(entry, admin.state()))
                .build();
    }

    private Request<TransferResponse> transfer(TransferRequest request) throws RequestFailure {
        return changes.request(valid(() -> AdminRequests.of(request)))
                .map(_ -> {
                    var status = status();
                    var response = TransferResponse.newBuilder().setTerm(status.getTerm());
                    return (status.hasLeader() ? response.setLeader(status.getLeader()) : response)
                            .build();
                });
    }

    private Request<SnapshotResponse> snapshot() {
        return Request.of(_ -> admin.snapshot())
                .map(entry ->
                        SnapshotResponse.newBuilder()
                                .setSnapshot(AdminResponses.entry(entry))
                                .build());
    }

    private Request<RotateTokenKeyResponse> rotateTokenKey() {
        return requests.command(
                        new Command.ChangeAuth(new AuthChange.RotateTokenKey(login.newTokenKey())))
                .map(_ -> RotateTokenKeyResponse.getDefaultInstance());
    }

    /// Converts membership requests. An invalid one causes an [IllegalArgumentException] with a
    /// message for the client.
    static final class AdminRequests {
        private AdminRequests() {}

        static Conditional of(AddLearnerRequest request) {
            var millis = Integer.toUnsignedLong(request.getTimeoutMs());
            var within =
                    millis == 0
                            ? ClusterChange.AddLearner.DEFAULT_TIMEOUT_NANOS
                            : MILLISECONDS.toNanos(millis);
            var learner =
                    new ClusterChange.AddLearner(
                            id(request.getMember().getId()),
                            request.getMember().getPeerAddress(),
                            request.getAutoPromote(),
                            request.getBlocking() ? within : 0);
            return expecting(learner, request.hasExpected(), request.getExpected());
        }

        static Conditional of(PromoteRequest request) {
            var promote = new ClusterChange.Promote(ids(request.getLearnersList()));
            return expecting(promote, request.hasExpected(), request.getExpected());
        }

        static Conditional of(ChangeMembershipRequest request) {
            var voters = addresses(request.getVotersList());
            var replace = new ClusterChange.ReplaceVoters(voters, request.getRetain());
            return expecting(replace, request.hasExpected(), request.getExpected());
        }

        static Conditional of(RemoveRequest request) {
            var remove = new ClusterChange.Remove(ids(request.getMembersList()), request.getWait());
            return expecting(remove, request.hasExpected(), request.getExpected());
        }

        static Conditional of(MoveRequest request) {
            if (request.getMembersList().isEmpty()) {
                throw new IllegalArgumentException("specify at least one member");
            }
            var move = new ClusterChange.Move(addresses(request.getMembersList()));
            return expecting(move, request.hasExpected(), request.getExpected());
        }

        static Conditional of(TransferRequest request) {
            var to = request.getTo();
            return new ClusterChange.Transfer(to == 0 ? null : id(to)).unconditional();
        }

        static SortedMap<MemberId, String> addresses(List<MemberAddress> members) {
            var addresses = new TreeMap<MemberId, String>();
            for (var member : members) {
                addresses.put(id(member.getId()), member.getPeerAddress());
            }
            return addresses;
        }

        private static SortedSet<MemberId> ids(List<Long> numbers) {
            if (numbers.isEmpty()) {
                throw new IllegalArgumentException("specify at least one member");
            }
            var ids = new TreeSet<MemberId>();
            numbers.forEach(number -> ids.add(id(number)));
            return ids;
        }

        private static MemberId id(long number) {
            if (number <= 0) {
                throw new IllegalArgumentException(
                        "a member id must be greater than 0, not " + Long.toUnsignedString(number));
            }
            return MemberId.of(number);
        }

        private static Conditional expecting(
                ClusterChange request, boolean isExpected, io.balsa.wire.v1.EntryId expected) {
            return isExpected
                    ? new Conditional(request, new EntryId(expected.getTerm(), expected.getIndex()))
                    : request.unconditional();
        }
    }

    /// Streams the member's status to one client until it disconnects. Nothing is queued for a slow
    /// client: it gets the latest status when it is ready.
    static final class StatusWatcher {
        private final ServerStream<MemberStatus> client;
        private final Consumer<StatusWatcher> onEnd;

        // Guarded by this, because only one thread at a time may write to a call.
        private @Nullable Subscription subscription;
        private boolean isDone;
        private boolean isBehind;

        /// @param onEnd called when the stream has ended
        StatusWatcher(ServerStream<MemberStatus> client, Consumer<StatusWatcher> onEnd) {
            this.client = client;
            this.onEnd = onEnd;
        }

        void follow(ClusterAdmin admin, Supplier<MemberStatus> latest) {
            client.onCancel(this::end);
            client.onReady(() -> catchUp(latest));
            show(latest);
            var begun = admin.watch(_ -> show(latest));
            synchronized (this) {
                subscription = begun;
                if (isDone) {
                    begun.close();
                }
            }
        }

        private synchronized void catchUp(Supplier<MemberStatus> latest) {
            if (isBehind) {
                show(latest);
            }
        }

        private synchronized void show(Supplier<MemberStatus> latest) {
            if (!isDone) {
                isBehind = !client.isReady();
                if (!isBehind) {
                    client.send(latest.get());
                }
            }
        }

        synchronized void fail(RequestFailure reason) {
            if (!isDone) {
                end();
                client.fail(reason);
            }
        }

        private synchronized void end() {
            isDone = true;
            onEnd.accept(this);
            if (subscription != null) {
                subscription.close();
            }
        }
    }
}
