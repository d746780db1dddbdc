package io.balsa.simulator.workload.operator;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.stream.Collectors.joining;

import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.simulator.cluster.CommittedMemberships;
import io.balsa.simulator.cluster.SimulatedApiClient;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.operator.JoinersGetTheirOwnId;
import io.balsa.simulator.property.operator.MembershipChangesAsReported;
import io.balsa.simulator.property.operator.MembershipChangesAsReported.Outcome;
import io.balsa.simulator.property.operator.MembershipStep.Kind;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.ClusterGrpc;
import io.balsa.wire.etcd.MaintenanceGrpc;
import io.balsa.wire.etcd.Member;
import io.balsa.wire.etcd.MemberAddRequest;
import io.balsa.wire.etcd.MemberListRequest;
import io.balsa.wire.etcd.MoveLeaderRequest;
import io.balsa.wire.v1.AdminServiceGrpc;
import io.balsa.wire.v1.TransferRequest;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
    private final JoinersGetTheirOwnId joins;
    private final SimulatedApiClient operator;

    /// A late `MemberAdd` would add the address of a removed member again, under a new id.
    private final Set<MemberId> irremovable = new TreeSet<>();

    /// The machines that have learned their id, though they may have lost their disk since.
    private final List<SimulatedServer> joined = new ArrayList<>();

    /// The machine that is set up to join next.
    private @Nullable SimulatedServer joiner;

    private boolean isFinishing;
    private boolean isDone;

    public MembershipWorkload(WorkloadContext context) {
        this.context = context;
        this.cluster = context.cluster();
        this.history = cluster.memberships();
        this.property = context.checking(new MembershipChangesAsReported(context.world(), history));
        this.joins = context.checking(new JoinersGetTheirOwnId(context.world(), history));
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
        if (mayAddItself() && context.oneIn(6)) {
            addItself(nextId(history.latest()));
            return;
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
        var id = nextId(present);
        if (id.value() > context.settings().lastId()) {
            return null;
        }
        if (joiner == null || !joiner.id().equals(id)) {
            var machine = cluster.add(context.settings().of(id.value(), 0));
            joiner = machine;
            Runnable start = context.oneIn(2) ? machine::start : () -> startAsAdded(machine);
            context.world().time().after(context.oneIn(2) ? 0 : context.drawNanos(300), start);
        }
        var isVoter = context.oneIn(3);
        var waitMillis = context.oneIn(2) ? 0 : context.random().nextInt(1, 500);
        var request =
                context.oneIn(2)
                        ? ChangeRequest.memberAdd(id, !isVoter)
                        : ChangeRequest.addLearner(id, isVoter, waitMillis);
        return () -> request;
    }

    private static MemberId nextId(Membership present) {
        return MemberId.of(present.members().size() + present.retired().size() + 1L);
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

    // ---- Joining without an id ----

    /// As after `etcdctl member add`, unless the end of a fault has started it with its id.
    private void startAsAdded(SimulatedServer machine) {
        if (!machine.hasProcess()) {
            join(machine, () -> settingsAsAdded(machine), () -> {});
        }
    }

    private Map<String, String> settingsAsAdded(SimulatedServer machine) {
        var list =
                cluster.members().stream()
                        .map(each ->
                                "%s=http://%s"
                                        .formatted(
                                                each.config().name(),
                                                each.config().node().advertised()))
                        .collect(joining(","));
        var name = machine.config().name(); // As in the list, even if an upgrade renames it.
        return Map.of("cluster.initial_members", list, "cluster.join", "true", "node.name", name);
    }

    /// Starts a machine without its id. It is restarted at random until it has one, and from then
    /// on runs with that id in its settings.
    ///
    /// @param way names the present machines, since all earlier ones may leave before it has joined
    private void join(
            SimulatedServer machine, Supplier<Map<String, String>> way, Runnable onJoined) {
        var usual = context.settings().of(machine.id().value(), 0);
        usual.put("node.name", machine.config().name()); // An upgrade may have renamed it.
        if (machine.identity() != null || joined.contains(machine)) {
            machine.listenToIdentity(_ -> {});
            context.world().count("membership: a process has joined");
            machine.configure(usual);
            onJoined.run();
        } else if (cluster.members().contains(machine)) {
            machine.listenToIdentity(learned -> {
                joined.add(machine);
                joins.onJoined(machine, learned);
            });
            if (context.oneIn(10)) {
                machine.crash();
            }
            usual.keySet()
                    .removeIf(key -> key.matches("node.node_id|cluster.(peers|join|bootstrap)"));
            usual.putAll(way.get());
            machine.configure(usual);
            machine.start();
            var nanos = context.drawNanos(context.oneIn(3) ? 5 : 200);
            context.world().time().after(nanos, () -> join(machine, way, onJoined));
        }
    }

    /// The simulated peer port is open, so a cluster with users does not allow it.
    private boolean mayAddItself() {
        var id = nextId(history.latest());
        return !history.latest().isEmpty()
                && cluster.adminToken() == null
                && id.value() <= context.settings().lastId()
                && (joiner == null || !joiner.id().equals(id));
    }

    /// As with `--join`.
    private void addItself(MemberId id) {
        var machine = cluster.add(context.settings().of(id.value(), 0));
        var report =
                property.onRequest(List.of(Kind.ADDITION.of(id)), List.of(Kind.PROMOTION.of(id)));
        joiner = machine;
        irremovable.add(id);
        join(
                machine,
                () -> Map.of("cluster.join_addrs", peerAddresses()),
                () -> {
                    report.accept(Outcome.ACKNOWLEDGED);
                    pause(this::next);
                });
    }

    private String peerAddresses() {
        return cluster.members().stream()
                .map(each -> each.config().node().advertised().toString())
                .collect(joining(","));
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
                (response, _) -> {
                    isDone =
                            response != null
                                    && response.getMembersList().stream()
                                            .allMatch(this::isPublished);
                    if (!isDone) {
                        pause(this::listMembers);
                    }
                });
    }

    /// Whether a member is listed with the name and the URL that it was last started with.
    private boolean isPublished(Member listed) {
        var address = SimulatedCluster.clientAddress(listed.getID());
        var member = cluster.memberAt(address);
        return member != null
                && listed.getName().equals(member.config().name())
                && listed.getClientURLsList().equals(List.of("http://" + address));
    }

    @Override
    public List<String> pending() {
        return isDone
                ? List.of()
                : List.of("the operator's last membership change and member list");
    }
}
