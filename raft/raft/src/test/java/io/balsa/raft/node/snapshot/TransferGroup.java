package io.balsa.raft.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import static java.util.Objects.requireNonNull;

import io.balsa.raft.core.Event;
import io.balsa.raft.core.SnapshotMetadata;
import io.balsa.raft.log.snapshot.SnapshotStore;
import io.balsa.raft.log.snapshot.SnapshotStore.SnapshotDraft;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.MembershipEntry;
import io.balsa.raft.net.PeerMessage;
import io.balsa.raft.net.PeerMessage.Block;
import io.balsa.raft.net.PeerMessage.BlockRequest;
import io.balsa.raft.net.PeerTransport;
import io.balsa.raft.node.LocalGroup;
import io.balsa.raft.node.Versions;
import io.balsa.raft.node.limit.RateLimiter;
import io.balsa.raft.node.observer.Observer;
import io.balsa.raft.node.options.SnapshotOptions.SnapshotTransferLimits;
import io.balsa.raft.spi.StateFiles;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntFunction;

/// The transfer lanes of some members, on a network and a clock that the test controls. Each
/// message takes a millisecond.
final class TransferGroup {
    static final long SECOND = 1_000_000_000;
    static final long TERM = 3;
    static final int BYTES = 10_000;
    static final EntryId LAST = new EntryId(2, 9);

    /// The rate limit is so high that it never delays anything.
    static final SnapshotTransferLimits LIMITS =
            new SnapshotTransferLimits(1_000, 3_000, Long.MAX_VALUE, SECOND, 3, 2);

    record Sent(MemberId from, MemberId to, PeerMessage message) {}

    final List<Sent> sent = new ArrayList<>();

    /// How often a message arrives.
    ToIntFunction<Sent> copies = _ -> 1;

    long now;
    private final Map<MemberId, Member> members = new TreeMap<>();
    private int delivered;

    final class Member implements PeerTransport.Link {
        final MemberId id;
        final SnapshotStore store;
        final List<Event> reports = new ArrayList<>();
        final SnapshotSender sender;
        final SnapshotReceiver receiver;
        private final BlockReads reads;
        private long wakeAt;

        /// Replaces the member with this id, like a restart.
        Member(
                long number,
                SnapshotStore store,
                @Nullable StateFiles files,
                SnapshotTransferLimits limits) {
            this.id = MemberId.of(number);
            this.store = store;
            var source = new FileSource(id, files, store, _ -> true, limits);
            var rate = new RateLimiter(limits.bytesPerSecondMax(), limits.windowBytes());
            reads = new BlockReads(this, limits.chunkTimeoutNanos());
            sender = new SnapshotSender(source, this, rate, reports::add, Observer.NONE);
            receiver =
                    new SnapshotReceiver(
                            source,
                            Versions.NONE.directory(),
                            this,
                            (from, request) -> reads.read(from, request, now),
                            reports::add,
                            Observer.NONE);
            var former = members.put(id, this);
            if (former != null) {
                former.sender.close();
                former.receiver.close();
            }
        }

        void takeSnapshot(EntryId last) throws IOException {
            fill(store.begin(metadata(last)), BYTES);
        }

        void addDelta(EntryId last, int bytes) throws IOException {
            fill(store.extend(metadata(last)), bytes);
        }

        void sendTo(Member to) {
            sender.begin(to.id, TERM);
            wakeAt = now;
        }

        long latestIndex() {
            return store.latest() == null ? 0 : requireNonNull(store.latest()).last().index();
        }

        private void receive(MemberId from, PeerMessage message) {
            wakeAt = now;
            switch (message) {
                case PeerMessage.SnapshotProbe(var term) -> receiver.onProbe(from, term);
                case PeerMessage.SnapshotOffer offer -> receiver.onOffer(from, offer);
                case PeerMessage.SnapshotAck ack -> sender.onAck(from, ack, now);
                case BlockRequest request -> sender.onRequest(from, request, now);
                default -> reads.onBlock(from, (Block) message, now);
            }
        }

        private void run() {
            if (now >= wakeAt) {
                reads.expire(now);
                receiver.run();
                wakeAt = Math.min(sender.run(now), reads.deadline());
            }
        }

        @Override
        public void send(MemberId to, PeerMessage message) {
            sent.add(new Sent(id, to, message));
        }

        @Override
        public void close() {}
    }

    private static SnapshotMetadata metadata(EntryId last) {
        return new SnapshotMetadata(
                last, new MembershipEntry(new EntryId(1, 1), LocalGroup.voters(4)));
    }

    private static void fill(SnapshotDraft draft, int bytes) throws IOException {
        try (draft) {
            var content = new byte[bytes];
            new SplittableRandom(bytes).nextBytes(content);
            draft.stream().write(content);
            draft.finish();
        }
    }

    void step() {
        now += SECOND / 1_000;
        for (var end = sent.size(); delivered < end; delivered++) {
            var next = sent.get(delivered);
            var to = members.get(next.to);
            for (var left = copies.applyAsInt(next); left > 0 && to != null; left--) {
                to.receive(next.from, next.message);
            }
        }
        members.values().forEach(Member::run);
    }

    void pass(long nanos) {
        for (var end = now + nanos; now < end; ) {
            step();
        }
    }

    void await(BooleanSupplier condition) {
        for (var end = now + 60 * SECOND; !condition.getAsBoolean(); step()) {
            assertThat(now).as("the condition holds in time").isLessThan(end);
        }
    }

    /// The content that was sent so far of the files with this prefix.
    long sentBytes(String prefix) {
        return sent.stream()
                .map(Sent::message)
                .filter(each ->
                        each instanceof Block block && block.request().file().startsWith(prefix))
                .mapToLong(PeerMessage::bytes)
                .sum();
    }
}
