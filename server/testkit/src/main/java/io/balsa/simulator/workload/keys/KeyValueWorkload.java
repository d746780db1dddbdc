package io.balsa.simulator.workload.keys;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.balsa.raft.model.Role;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.simulator.property.keys.Linearizability;
import io.balsa.simulator.property.keys.NoNeedlessDoubt;
import io.balsa.simulator.property.keys.NoObsoleteReads;
import io.balsa.simulator.workload.Workload;
import io.balsa.simulator.workload.WorkloadContext;
import io.balsa.wire.etcd.RequestOp;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Plain gRPC clients that put, delete and read a few keys at any member.
///
/// A stale read is possible only for a few milliseconds after a write, which random requests would
/// hardly ever hit. So the clients know more than real ones do, and read where and when a mistake
/// would show: at a follower whose earlier reads are still in flight, at members that have missed
/// an election, and at a member that has just started.
public final class KeyValueWorkload implements Workload {
    /// The mean time between two rounds, of all clients together.
    private static final long PAUSE_MILLIS = 250;

    private static final long DEPOSITION_NANOS = MILLISECONDS.toNanos(150);
    private static final long POLL_NANOS = MILLISECONDS.toNanos(20);

    private final WorkloadContext context;
    private final SimulatedCluster cluster;
    private final RandomKvRequests requests;
    private final Linearizability linearizability;
    private final NoNeedlessDoubt noNeedlessDoubt;
    private final @Nullable StrandedWrites strandedWrites;
    private final List<KvClient> clients = new ArrayList<>();
    private final List<KvClient> unserved = new ArrayList<>();

    /// The addresses at which to read as soon as the next revision is committed.
    private final List<String> readAfterCommit = new ArrayList<>();

    private long probedTerm;
    private boolean isFinishing;

    public KeyValueWorkload(WorkloadContext context) {
        this.context = context;
        this.cluster = context.cluster();
        this.requests = new RandomKvRequests(context);
        this.linearizability =
                context.checking(
                        new Linearizability(
                                context.world(), context.ledger(), RandomKvRequests.PREFIX));
        this.noNeedlessDoubt = context.checking(new NoNeedlessDoubt(cluster));
        context.checking(new NoObsoleteReads(cluster));
        this.strandedWrites =
                context.oneIn(4)
                        ? new StrandedWrites(context, address -> sendNow(address, requests.put()))
                        : null;
    }

    @Override
    public void start() {
        for (var number = 1; number <= context.clients(); number++) {
            clients.add(new KvClient(context, cluster.newClient("client " + number)));
        }
        clients.forEach(this::scheduleRound);
        context.ledger().listen(this::onCommit);
        cluster.onStart(this::onMemberStart);
        probeDeposedLeaders();
        if (strandedWrites != null) {
            strandedWrites.start();
        }
    }

    private void scheduleRound(KvClient client) {
        client.process()
                .startAfter(
                        context.drawNanos(PAUSE_MILLIS * context.clients()),
                        () -> {
                            if (!isFinishing) {
                                runRound(client);
                                scheduleRound(client);
                            }
                        });
    }

    private void runRound(KvClient client) {
        // Only among five members can a deposed leader keep a follower.
        if (context.oneIn(cluster.members().size() < 5 ? 40 : 3)) {
            context.faults().deposeLeaderUnnoticed(DEPOSITION_NANOS);
            return;
        }
        send(client, context.anyAddress(), requests.write(), _ -> {});
        if (context.oneIn(2)) {
            sendSoon(context.anyAddress(), requests.write());
            sendSoon(context.anyAddress(), requests.read());
        } else {
            var reader = context.anyAddress();
            sendSoon(reader, requests.read());
            sendSoon(reader, requests.get());
            readAfterCommit(reader);
        }
    }

    /// Sends a request within about the time that a write takes.
    private void sendSoon(String address, RequestOp request) {
        var client = context.any(clients);
        var delay = cluster.hardware().network().times(2).draw(context.random());
        client.process().startAfter(delay, () -> send(client, address, request, _ -> {}));
    }

    private void readAfterCommit(String address) {
        if (!readAfterCommit.contains(address)) {
            readAfterCommit.add(address);
        }
    }

    private void onCommit(Ledger.Commit commit) {
        if (!commit.changes().isEmpty()) {
            readAfterCommit.forEach(address -> sendNow(address, requests.get()));
            readAfterCommit.clear();
        }
    }

    private void onMemberStart(SimulatedServer member) {
        if (member.state().lastEntry().index() == 0) {
            context.world().count("keys: a read at a member without data");
        }
        sendNow(member.address(), requests.serializableGet());
    }

    /// While a deposed leader does not know it yet, writes at its successor and then reads at the
    /// members that are still in an earlier term.
    private void probeDeposedLeaders() {
        var leader = cluster.leader();
        if (leader != null && leader.state().term() > probedTerm) {
            probedTerm = leader.state().term();
            var behind =
                    cluster.members().stream()
                            .filter(member -> member.isUp() && member.state().term() < probedTerm)
                            .toList();
            if (behind.stream().anyMatch(member -> member.state().role() instanceof Role.Leader)) {
                context.world().count("keys: reads while two members lead");
                behind.forEach(member -> readAfterCommit(member.address()));
                sendNow(leader.address(), requests.put());
            }
        }
        if (!isFinishing) {
            context.world().time().after(POLL_NANOS, this::probeDeposedLeaders);
        }
    }

    private void sendNow(String address, RequestOp request) {
        var client = context.any(clients);
        client.process().start(() -> send(client, address, request, _ -> {}));
    }

    private void send(
            KvClient client, String address, RequestOp request, Consumer<KvClient.Outcome> then) {
        if (linearizability.isAmbiguous(request)) {
            return;
        }
        var call = linearizability.begin(client.process() + " at " + address, request);
        var leaderless = noNeedlessDoubt.begin(address);
        client.send(
                address,
                request,
                outcome -> {
                    if (outcome instanceof KvClient.Success(var response, var revision)) {
                        call.onResponse(response, revision);
                    } else if (outcome instanceof KvClient.Failure(var detail)
                            && detail != null
                            && !detail.getMayHaveHappened()) {
                        call.onNotApplied();
                    }
                    if (leaderless != null) {
                        leaderless.onEnd(
                                outcome instanceof KvClient.Failure(var detail) ? detail : null);
                    }
                    then.accept(outcome);
                });
    }

    @Override
    public void finish() {
        isFinishing = true;
        unserved.addAll(clients);
        clients.forEach(client -> client.process().start(() -> sendLast(client)));
    }

    private void sendLast(KvClient client) {
        var request = client.equals(clients.getFirst()) ? requests.put() : requests.get();
        send(
                client,
                context.anyAddress(),
                request,
                outcome -> {
                    if (outcome instanceof KvClient.Success) {
                        unserved.remove(client);
                    } else {
                        client.process().startAfter(context.drawNanos(100), () -> sendLast(client));
                    }
                });
    }

    @Override
    public List<String> pending() {
        return unserved.stream().map(client -> "the last request of " + client.process()).toList();
    }
}
