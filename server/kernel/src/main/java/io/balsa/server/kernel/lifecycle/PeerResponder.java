package io.balsa.server.kernel.lifecycle;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.balsa.raft.peer.Identity;
import io.balsa.server.kernel.lifecycle.Decision.Ask;
import io.balsa.server.kernel.lifecycle.Intent.Discovery;
import io.balsa.server.kernel.lifecycle.Stage.Offline;
import io.balsa.server.kernel.lifecycle.Stage.Started;
import io.balsa.server.kernel.lifecycle.Stage.Unassigned;
import io.balsa.wire.v1.JoinRequest;
import io.balsa.wire.v1.JoinRequest.Action;
import io.balsa.wire.v1.JoinResponse;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Responds to other processes on the peer port, as the [Stage] of an attempt allows. Thread-safe;
/// never blocks.
///
/// It lends its log and its snapshot only to a member that is damaged, and proves that with one of
/// the [Tickets].
final class PeerResponder {
    private static final int LOG_READS_MAX = 4;

    private final Intent intent;
    private final Steps steps;
    private final Tickets tickets;
    private final Supplier<Stage> stages;
    private final Semaphore logReads = new Semaphore(LOG_READS_MAX);
    private final Semaphore ticketChecks = new Semaphore(LOG_READS_MAX);

    /// @param stages supplies the current stage
    PeerResponder(Intent intent, Steps steps, Tickets tickets, Supplier<Stage> stages) {
        this.intent = intent;
        this.steps = steps;
        this.tickets = tickets;
        this.stages = stages;
    }

    static JoinResponse error(String why) {
        return JoinResponse.newBuilder().setError(why).setIsRetryable(true).build();
    }

    /// Null if it has nothing to say.
    @Nullable CompletableFuture<JoinResponse> serve(JoinRequest request, String caller) {
        return switch (stages.get()) {
            case Unassigned _ -> request.getAction() == Action.DESCRIBE ? asNewcomer(0) : null;
            case Offline offline -> serveOffline(offline, request);
            case Started started -> serveStarted(started, request, caller);
        };
    }

    private @Nullable CompletableFuture<JoinResponse> asNewcomer(long origin) {
        return intent.way() instanceof Discovery way
                ? completedFuture(
                        JoinResponse.newBuilder()
                                .setNewcomer(Newcomers.self(intent, way, origin))
                                .build())
                : null;
    }

    private @Nullable CompletableFuture<JoinResponse> serveOffline(
            Offline stage, JoinRequest request) {
        var disk = stage.content();
        var damage = disk.damage();
        if (request.getAction() == Action.READ) {
            return damage == null ? null : lend(request, disk.identity(), stage.directory());
        } else if (request.getAction() != Action.DESCRIBE) {
            return null;
        } else if (damage == null) {
            return disk.isJustRestored() ? asNewcomer(disk.description().getOrigin()) : null;
        }
        var response =
                disk.description().toBuilder()
                        .mergeFrom(error("its data is damaged"))
                        .setTicketHash(tickets.ownHash());
        var intact = damage.intact();
        if (intact != null) {
            response.setLog(RepairMessages.encode(intact, intent.address()));
        }
        return completedFuture(response.build());
    }

    /// With a leader, a damaged member gets its data through Raft.
    private @Nullable CompletableFuture<JoinResponse> serveStarted(
            Started stage, JoinRequest request, String caller) {
        var member = stage.member();
        if (request.getAction() == Action.READ) {
            return member.hasLeader(member.state())
                    ? null
                    : lend(request, member.identity(), stage.directory());
        } else if (request.getAction() != Action.DESCRIBE) {
            return member.admit(request, caller);
        }
        var description = member.describe(request.getCaller().getMemberId());
        var state = member.state();
        var stored = stage.directory().stored();
        if (!request.getWantsLog() || member.hasLeader(state) || !stored.canLend()) {
            return completedFuture(description);
        }
        return readLog(() -> {
            var log = stored.inventory(state);
            return description.toBuilder()
                    .setLog(RepairMessages.encode(log, intent.address()))
                    .build();
        });
    }

    /// Serves a read of the log or the snapshot, if the caller is a damaged member.
    private @Nullable CompletableFuture<JoinResponse> lend(
            JoinRequest request, Identity self, OpenDirectory directory) {
        if (self.cluster() != request.getCluster() || !directory.stored().canLend()) {
            return null;
        }
        Callable<JoinResponse> read = () -> RepairMessages.serve(request, directory.stored());
        if (tickets.isAccepted(request.getTicket())) {
            return readLog(read);
        } else if (!ticketChecks.tryAcquire()) {
            return null;
        }
        var isMember = new CompletableFuture<Boolean>();
        steps.runSoon(() -> findHolder(request, self, isMember::complete));
        return isMember.thenCompose(isFound -> {
            ticketChecks.release();
            var response = isFound ? readLog(read) : null;
            return response != null
                    ? response
                    : completedFuture(error("it serves data only to a damaged member"));
        });
    }

    private void findHolder(JoinRequest read, Identity self, Consumer<Boolean> next)
            throws Exception {
        var membership =
                switch (stages.get()) {
                    case Unassigned _ ->
                            throw new IllegalStateException("an empty member lends nothing");
                    case Offline offline -> offline.content().membership();
                    case Started started -> started.member().state().membership();
                };
        Predicate<JoinResponse> holds =
                other -> Tickets.isHeldBy(read.getTicket(), other, read.getCluster());
        steps.survey(
                new Ask(intent.others(self, membership), JoinRequest.getDefaultInstance()),
                Steps.SURVEY_NANOS_MAX,
                other -> !other.getError().isEmpty() && holds.test(other),
                survey -> {
                    var isFound = survey.damaged().stream().anyMatch(holds);
                    if (isFound) {
                        tickets.accept(read.getTicket());
                    }
                    next.accept(isFound);
                });
    }

    /// Responds on the scheduler. Null if too many requests wait for it.
    private @Nullable CompletableFuture<JoinResponse> readLog(Callable<JoinResponse> read) {
        if (!logReads.tryAcquire()) {
            return null;
        }
        var response = new CompletableFuture<JoinResponse>();
        steps.clock()
                .execute(() -> {
                    logReads.release();
                    try {
                        response.complete(!steps.isOver() ? read.call() : error("it has stopped"));
                    } catch (Exception failure) {
                        response.complete(error("it cannot read its log: " + failure.getMessage()));
                    }
                });
        return response;
    }
}
