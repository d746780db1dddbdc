package io.balsa.simulator.workload.operator;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.core.MemberId;
import io.balsa.raft.core.Membership;
import io.balsa.simulator.cluster.CommittedMemberships;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.operator.MembershipChangesAsReported;
import io.balsa.simulator.property.operator.MembershipChangesAsReported.Outcome;
import io.balsa.simulator.property.operator.MembershipStep.Kind;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.MemberAddRequest;
import io.balsa.wire.etcd.MemberListRequest;
import io.balsa.wire.etcd.MoveLeaderRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.TransferRequest;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/// An operator who adds, promotes, replaces and removes members, one change at a time. Further
/// clients transfer leadership meanwhile.
///
/// A request with an unknown outcome may take effect at any later time. So the operator repeats
/// such a change until it is done, and decommissions only members whose removal is committed.
public final class MembershipWorkload implements Workload {
    private final WorkloadContext context;
    private final SimulatedCluster cluster;
    private final CommittedMemberships history;
    private final MembershipChangesAsReported property;
    private final SimulatedApiClient operator;

    /// A late `MemberAdd` would add the address of a removed member again, under a new id.
    private final Set<MemberId> irremovable = new TreeSet<>();

    /// The machine that is set up to join next.
    private @Nullable SimulatedServer joiner;

    private boolean isFinishing;
    private boolean isDone;

    public MembershipWorkload(WorkloadContext context) {
        this.context = context;
        this.cluster = context.cluster();
        this.history = cluster.memberships();
        this.property = context.checking(new MembershipChangesAsReported(context.world(), history));
        this.operator = cluster.newClient("operator");
    }

    @Override
    public void start() {
        pause(this::next);
        if (context.clients() > 2) {
            transferLater(cluster.newClient("second operator"));
        }
    }

    private void pause(Runnable then) {
        operator.startAfter(
                MILLISECONDS.toNanos(20) + context.drawNanos(isFinishing ? 20 : 120), then);
    }

    private void next() {
        if (isFinishing) {
            listMembers();
            return;
        }
        if (context.oneIn(4)) {
            decommissionRetired();
        }
        var change = history.latest().isEmpty() ? null : draw(history.latest());
        if (change == null) {
            pause(this::next);
        } else {
            attempt(change, false);
        }
    }

    // ---- Choosing a change ----

    /// Returns the request for each attempt, or null if the drawn change is not possible now.
    private @Nullable Supplier<ChangeRequest<?>> draw(Membership present) {
        var voter = context.any(List.copyOf(present.voters()));
        var learners = present.learners().stream().filter(id -> !present.isVoter(id)).toList();
        var learner = learners.isEmpty() ? null : context.any(learners);
        var choice = context.random().nextInt(10);
        if (present.isJoint()) {
            return null;
        } else if (choice < 2) {
            return present.voters().size() > (context.oneIn(3) ? 1 : 2) ? removal(voter) : null;
        } else if (choice < 4 || learner == null) {
            return addition(present);
        } else if (choice < 5) {
            return removal(learner);
        } else if (choice < 8) {
            return () -> ChangeRequest.promotion(learner, context.oneIn(2));
        }
        var retain = context.oneIn(2);
        return mayDepart(voter)
                ? () ->
                        ChangeRequest.replacement(
                                history.entries().getLast(), voter, learner, retain)
                : null;
    }

    private @Nullable Supplier<ChangeRequest<?>> addition(Membership present) {
        var id = MemberId.of(present.members().size() + present.retired().size() + 1L);
        if (id.value() > context.settings().lastId()) {
            return null;
        }
        if (joiner == null || !joiner.id().equals(id)) {
            joiner = cluster.add(context.settings().of(id.value(), 0));
            context.world()
                    .time()
                    .after(context.oneIn(2) ? 0 : context.drawNanos(300), joiner::start);
        }
        var isVoter = context.oneIn(3);
        var waitMillis = context.oneIn(2) ? 0 : context.random().nextInt(1, 500);
        var request =
                context.oneIn(2)
                        ? ChangeRequest.memberAdd(id, !isVoter)
                        : ChangeRequest.addLearner(id, isVoter, waitMillis);
        return () -> request;
    }

    private @Nullable Supplier<ChangeRequest<?>> removal(MemberId id) {
        return mayDepart(id) ? () -> ChangeRequest.removal(id, context.oneIn(2)) : null;
    }

    private boolean mayDepart(MemberId id) {
        var member = cluster.memberAt(SimulatedCluster.clientAddress(id.value()));
        return member != null
                && !irremovable.contains(id)
                && cluster.redundancy().allowDeparture(member);
    }

    // ---- Making it ----

    /// @param isInDoubt whether an earlier attempt may take effect
    private void attempt(Supplier<ChangeRequest<?>> change, boolean isInDoubt) {
        var request = change.get();
        if (isDone(request)) {
            context.world().count("membership: a change took effect without an acknowledgement");
            next();
            return;
        }
        var report = property.onRequest(request.promised(), request.following());
        var leader = cluster.leader();
        request.send(
                context,
                operator,
                outcome -> {
                    report.accept(outcome);
                    onOutcome(request, outcome, leader);
                    if (outcome == Outcome.ACKNOWLEDGED) {
                        awaitKnown(request);
                    } else if (outcome == Outcome.UNKNOWN || isInDoubt) {
                        pause(() -> attempt(change, true));
                    } else {
                        pause(this::next);
                    }
                });
    }

    private void onOutcome(
            ChangeRequest<?> request, Outcome outcome, @Nullable SimulatedServer leader) {
        context.world().count("membership: " + outcome.name().toLowerCase(Locale.ROOT));
        if (outcome == Outcome.UNKNOWN && request.message() instanceof MemberAddRequest) {
            irremovable.add(request.promised().getFirst().member());
        } else if (outcome == Outcome.ACKNOWLEDGED
                && leader != null
                && request.promised().contains(Kind.REMOVAL.of(leader.id()))) {
            context.world().count("membership: the leader was removed");
        }
    }

    private boolean isDone(ChangeRequest<?> request) {
        return request.promised().stream().allMatch(step -> step.isDoneIn(history.latest()));
    }

    /// The next change must be drawn for the result of this one. If that does not show although the
    /// cluster is healthy, the property reports it.
    private void awaitKnown(ChangeRequest<?> request) {
        pause(() -> {
            if (isDone(request) || (isFinishing && cluster.isHealthy())) {
                next();
            } else {
                awaitKnown(request);
            }
        });
    }

    private void decommissionRetired() {
        for (var member : cluster.members()) {
            if (history.latest().retired().contains(member.id())) {
                member.narrate("is decommissioned");
                cluster.decommission(member);
            }
        }
    }

    private void transferLater(SimulatedApiClient client) {
        client.startAfter(
                MILLISECONDS.toNanos(100) + context.drawNanos(600),
                () -> {
                    if (!isFinishing) {
                        transfer(client);
                        transferLater(client);
                    }
                });
    }

    private void transfer(SimulatedApiClient client) {
        var to = context.any(cluster.members()).id().value();
        if (context.oneIn(3)) {
            var request = MoveLeaderRequest.newBuilder().setTargetID(to).build();
            context.call(client, MaintenanceGrpc.getMoveLeaderMethod(), request, this::onTransfer);
        } else {
            var request = TransferRequest.newBuilder().setTo(context.oneIn(3) ? 0 : to).build();
            context.call(client, AdminServiceGrpc.getTransferMethod(), request, this::onTransfer);
        }
    }

    private void onTransfer(@Nullable Object response, Status status) {
        if (status.isOk()) {
            context.world().count("membership: leadership was transferred");
        }
    }

    // ---- The end ----

    @Override
    public void finish() {
        isFinishing = true;
    }

    /// No change is in doubt anymore, so a machine that has not joined never will.
    private void listMembers() {
        decommissionRetired();
        if (joiner != null && !history.latest().isMember(joiner.id())) {
            cluster.decommission(joiner);
        }
        var request = MemberListRequest.newBuilder().setLinearizable(true).build();
        context.call(
                operator,
                ClusterGrpc.getMemberListMethod(),
                request,
                (_, status) -> {
                    isDone = status.isOk();
                    if (!isDone) {
                        pause(this::listMembers);
                    }
                });
    }

    @Override
    public List<String> pending() {
        return isDone
                ? List.of()
                : List.of("the operator's last membership change and member list");
    }
}
