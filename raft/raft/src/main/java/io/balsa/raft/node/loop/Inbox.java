package io.balsa.raft.node.loop;

import io.balsa.raft.RaftException;
import io.balsa.raft.core.Event;
import io.balsa.raft.core.Message;
import io.balsa.raft.metrics.EntryStage;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.node.NodeDriver;
import io.balsa.raft.node.apply.PendingRequest;
import io.balsa.raft.node.limit.QueueBudget;
import io.balsa.raft.node.monitor.NodeMetrics;
import io.balsa.raft.node.options.NodeLimits;
import io.balsa.raft.node.read.StateWaits;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/// The event loop's queues; any thread may add to them. Requests and peer messages are bounded. The
/// member's own events are not, because losing one would stall it; nor are operator requests,
/// because each is queued at most once.
///
/// Requests are drained last, so they cannot starve peer messages.
public final class Inbox<R> {
    /// An item for the event loop.
    public sealed interface Item<R> {
        record Propose<R>(PendingRequest.Command<R> pending) implements Item<R> {}

        /// Commands that must be consecutive in the log.
        ///
        /// @param term only the leader of this term may accept them; 0 for any term
        record ProposeAll<R>(List<PendingRequest.Command<R>> callers, long bytes, long term)
                implements Item<R> {}

        /// A timestamped proposal, used while [EntryStage#PROPOSED] is measured.
        ///
        /// @param offeredAt when it arrived, on the member's clock
        record TimedProposal<R>(Item<R> proposal, long offeredAt) implements Item<R> {}

        /// A linearizable read.
        ///
        /// @param lease whether the leader's lease may confirm it
        record Read<R>(PendingRequest.Read<?> query, boolean lease) implements Item<R> {}

        /// A request that another lane completes, and whose timeout the loop enforces.
        record ExpireLater<R>(PendingRequest request) implements Item<R> {}

        /// A peer message.
        ///
        /// @param isCharged whether the driver was told of its bytes
        record Receive<R>(MemberId from, PeerMessage message, long bytes, boolean isCharged)
                implements Item<R> {}

        record Unreachable<R>(MemberId member) implements Item<R> {}

        record Persisted<R>(long sequence) implements Item<R> {}

        record AwaitState<R>(StateWaits.Wait what) implements Item<R> {}

        /// Bootstrap a group.
        record CreateGroup<R>(Membership first, CompletableFuture<Void> begun) implements Item<R> {}

        /// Change the membership or transfer leadership.
        ///
        /// @param isForwarded whether to forward it if this member is not the leader
        record ChangeGroup<R>(
                PeerMessage.GroupChange what,
                boolean isForwarded,
                CompletableFuture<MembershipEntry> future)
                implements Item<R> {}

        /// An operator's decision about a member that may have lost data.
        ///
        /// @param event creates the event from its request id
        record TrustDecision<R>(LongFunction<Event> event, CompletableFuture<Void> future)
                implements Item<R> {}

        /// A fire-and-forget operator event for the core.
        record OperatorEvent<R>(OperatorRequest request) implements Item<R> {}

        /// An event for the core from this member's own lanes or its transport.
        record LaneEvent<R>(Event event) implements Item<R> {}

        record Start<R>() implements Item<R> {}
    }

    private static final long NO_INDEX = -1;

    private final Queue<Item<R>> items = new ConcurrentLinkedQueue<>();
    private final Queue<Item<R>> requestItems = new ConcurrentLinkedQueue<>();
    private final QueueBudget requests;
    private final QueueBudget messages;
    private final NodeMetrics metrics;
    private final BooleanSupplier suppressesWakeUps;
    private final Runnable wake;
    private final NodeDriver driver;
    private boolean isCutShort;
    private volatile boolean defersPersisted;

    /// Acknowledgements of this index do not wake the loop.
    private volatile long deferredIndex = NO_INDEX;

    /// Set when the member stops.
    private volatile RaftException.@Nullable Stopped end;

    /// @param suppressesWakeUps whether a batch is being collected, so that a single proposal need
    ///   not wake the loop
    /// @param wake wakes the event loop
    /// @param driver limits the payloads further, and is told of them
    Inbox(
            NodeLimits limits,
            NodeMetrics metrics,
            BooleanSupplier suppressesWakeUps,
            Runnable wake,
            NodeDriver driver) {
        this.driver = driver;
        this.metrics = metrics;
        this.suppressesWakeUps = suppressesWakeUps;
        this.wake = wake;
        requests = QueueBudget.ofRequests("queued requests", limits);
        var waitingMessages = "queued messages";
        messages =
                new QueueBudget(
                        new QueueBudget.Limit(
                                waitingMessages, "inboxMessagesMax", limits.inboxMessagesMax()),
                        new QueueBudget.Limit(
                                "bytes of " + waitingMessages,
                                "inboxMessageBytesMax",
                                limits.inboxMessageBytesMax()));
    }

    // ---- From any thread ----

    /// Adds a proposal, a read or another request, or returns the limit that it exceeds.
    public QueueBudget.@Nullable Limit offer(Item<R> request) {
        var bytes = bytes(request);
        var limit = bytes > 0 ? driver.reachedLimit() : null;
        if (limit == null) {
            limit = requests.add(itemCount(request), bytes);
        }
        if (limit == null) {
            driver.onQueued(bytes);
            requestItems.add(timed(request));
            if (!(request instanceof Item.Propose<R>) || !suppressesWakeUps.getAsBoolean()) {
                wake.run();
            }
            failIfClosed();
        }
        return limit;
    }

    private Item<R> timed(Item<R> request) {
        var isProposal = request instanceof Item.Propose || request instanceof Item.ProposeAll;
        return isProposal && metrics.stages().isOn()
                ? new Item.TimedProposal<>(request, metrics.now())
                : request;
    }

    /// Adds a peer message. Returns false if the queue is full.
    ///
    /// Only a backlog is subject to the driver's limit. The first payload is always accepted,
    /// because the group may need it to complete the commands that hold its memory.
    boolean offerMessage(MemberId from, PeerMessage message) {
        var bytes = message.bytes();
        var isCharged = bytes > 0 && messages.bytes() > 0;
        if ((isCharged && driver.reachedLimit() != null) || messages.add(1, bytes) != null) {
            return false;
        }
        if (isCharged) {
            driver.onQueued(bytes);
        }
        items.add(new Item.Receive<>(from, message, bytes, isCharged));
        if (!isDeferred(message)) {
            wake.run();
        }
        return true;
    }

    private boolean isDeferred(PeerMessage message) {
        return message instanceof PeerMessage.Protocol(Message.Appended appended, var unused)
                && appended.matched() == deferredIndex;
    }

    /// Adds an item without checking limits.
    public void put(Item<R> item) {
        items.add(item);
        wake.run();
        failIfClosed();
    }

    /// Adds the completion of a write.
    void putPersisted(long sequence) {
        items.add(new Item.Persisted<>(sequence));
        if (!defersPersisted) {
            wake.run();
        }
    }

    /// Wakes the event loop without adding an item.
    void wake() {
        wake.run();
    }

    /// Every producer calls this after adding an item: if the member has stopped meanwhile, nothing
    /// else would remove it.
    private void failIfClosed() {
        var reason = end;
        if (reason != null) {
            drain(Integer.MAX_VALUE, item -> fail(item, reason));
        }
    }

    /// Fails all queued and future requests.
    void close(RaftException.Stopped reason) {
        end = reason;
        failIfClosed();
    }

    boolean isClosed() {
        return end != null;
    }

    // ---- On the event loop ----

    boolean isEmpty() {
        return items.isEmpty() && requestItems.isEmpty();
    }

    /// Until the next drain, the completion of a write does not wake the loop.
    void deferPersisted() {
        defersPersisted = true;
    }

    /// Until the next drain, a follower that acknowledges `index` does not wake the loop.
    void deferAcknowledgementsOf(long index) {
        deferredIndex = index;
    }

    /// Whether the last drain stopped at its limit.
    boolean isCutShort() {
        return isCutShort;
    }

    /// Passes at most `limit` other items to `consumer`, then at most `limit` requests.
    void drain(int limit, Consumer<Item<R>> consumer) {
        if (defersPersisted) {
            defersPersisted = false;
        }
        if (deferredIndex != NO_INDEX) {
            deferredIndex = NO_INDEX;
        }
        var leavesOthers = drain(items, limit, consumer);
        var leavesRequests = drain(requestItems, limit, consumer);
        isCutShort = leavesOthers || leavesRequests;
    }

    /// Returns whether it left items because of the limit. The requests leave their budgets
    /// together, because callers contend for those.
    private boolean drain(Queue<Item<R>> queue, int limit, Consumer<Item<R>> consumer) {
        var count = 0;
        var bytes = 0L;
        var taken = 0;
        for (; taken < limit; taken++) {
            var item = queue.poll();
            if (item == null) {
                break;
            }
            if (item instanceof Item.Receive<R> receive) {
                messages.remove(1, receive.bytes());
                if (receive.isCharged()) {
                    driver.onQueued(-receive.bytes());
                }
            } else {
                count += itemCount(item);
                bytes += bytes(item);
            }
            consumer.accept(item);
        }
        if (count > 0) {
            requests.remove(count, bytes);
            driver.onQueued(-bytes);
        }
        return taken == limit && !queue.isEmpty();
    }

    /// Fails the request in `item`, if there is one and it is still pending.
    static <R> void fail(Item<R> item, RaftException.Stopped reason) {
        switch (item) {
            case Item.Propose<R>(var pending) -> pending.fail(reason);
            case Item.ProposeAll<R> all -> all.callers().forEach(caller -> caller.fail(reason));
            case Item.TimedProposal<R> timedProposal -> fail(timedProposal.proposal(), reason);
            case Item.Read<R> read -> read.query().fail(reason);
            case Item.AwaitState<R>(var wait) -> wait.fail(reason);
            case Item.CreateGroup<R> group -> group.begun().completeExceptionally(reason);
            case Item.ChangeGroup<R> group -> group.future().completeExceptionally(reason);
            case Item.TrustDecision<R> decision -> decision.future().completeExceptionally(reason);
            case Item.Receive<R> unused -> {}
            case Item.OperatorEvent<R> unused -> {}
            case Item.LaneEvent<R> unused -> {}
            case Item.ExpireLater<R> unused -> {}
            case Item.Unreachable<R> unused -> {}
            case Item.Persisted<R> unused -> {}
            case Item.Start<R> unused -> {}
        }
    }

    /// A chain of tests, because a type switch costs several times as much for each proposal.
    private static int itemCount(Item<?> item) {
        if (item instanceof Item.Propose || item instanceof Item.Read) {
            return 1;
        } else if (item instanceof Item.ProposeAll<?> all) {
            return all.callers().size();
        } else if (item instanceof Item.TimedProposal<?> timed) {
            return itemCount(timed.proposal());
        }
        var isChange =
                item instanceof Item.CreateGroup
                        || item instanceof Item.ChangeGroup
                        || item instanceof Item.TrustDecision;
        return isChange ? 1 : 0;
    }

    private static long bytes(Item<?> request) {
        if (request instanceof Item.Propose<?>(var pending)) {
            return pending.bytes();
        } else if (request instanceof Item.ProposeAll<?> all) {
            return all.bytes();
        }
        return request instanceof Item.TimedProposal<?> timed ? bytes(timed.proposal()) : 0;
    }

    /// A fire-and-forget operator request to the core. It is never dropped, and is queued at most
    /// once: further calls before it is processed are coalesced.
    public static final class OperatorRequest {
        private final Inbox<?> inbox;
        private final Supplier<Event> event;
        private final AtomicBoolean isWaiting = new AtomicBoolean();

        /// @param event creates the event when it is processed
        public OperatorRequest(Inbox<?> inbox, Supplier<Event> event) {
            this.inbox = inbox;
            this.event = event;
        }

        /// Queues the request. Can be called on any thread.
        public void submit() {
            if (isWaiting.compareAndSet(false, true)) {
                inbox.put(new Inbox.Item.OperatorEvent<>(this));
            }
        }

        /// Called on the event loop. A later call queues the request again.
        Event take() {
            isWaiting.set(false);
            return event.get();
        }
    }
}
