package io.balsa.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.balsa.raft.ExactlyOnce;
import io.balsa.raft.RaftException;
import io.balsa.raft.RequestId;
import io.balsa.raft.RequestOptions;
import io.balsa.raft.core.Timing;
import io.balsa.raft.log.MemoryLog;
import io.balsa.raft.log.snapshot.file.DiskSnapshots;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.raft.node.member.Node;
import io.balsa.raft.node.observer.Observer;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// Which results a group keeps for retries, in virtual time.
class ExactlyOnceTest {
    private static final Timing TIMING = new Timing(100_000_000, 1_000_000_000, 2_000_000_000);

    private final ManualRuntime runtime = new ManualRuntime();
    private Node<Long> node;

    private static final class Counter implements ExactlyOnce<Long> {
        private long count;

        @Override
        public Long apply(EntryId id, ByteBuffer command) {
            return ++count;
        }

        @Override
        public byte[] encodeResult(Long result) {
            return ByteBuffer.allocate(Long.BYTES).putLong(result).array();
        }

        @Override
        public Long decodeResult(byte[] bytes) {
            return ByteBuffer.wrap(bytes).getLong();
        }
    }

    @BeforeEach
    void startAlone() {
        start(LocalGroup.voters(1));
    }

    private void start(Membership members) {
        var id = MemberId.of(1);
        var environment =
                new RaftSetup.Environment(
                        runtime,
                        new MemoryLog(),
                        DiskSnapshots.inMemory(),
                        new InProcessTransport().of(id),
                        new SplittableRandom(1),
                        Observer.NONE);
        node = Node.start(RaftSetup.of(id, TIMING, members, environment, new Counter()));
        runtime.pass(SECONDS.toNanos(10));
    }

    @Test
    void aClientThatMissedAReplyGetsItAfterOthersHaveFilledTheTable() {
        var missed = node.newRequestId();
        var result = propose(once(missed));

        runClients(4, 1_000, ExactlyOnceTest::once);

        assertThat(propose(once(missed))).isEqualTo(result);
    }

    @Test
    void acknowledgedResultsLeaveRoomForALargeBatchInFlight() {
        var first = node.newRequestId();
        var result = propose(once(first));
        for (var id = first.next(); id.serial() < 1_000; id = id.next()) {
            propose(once(id));
        }

        runClients(8, 1_000, id -> RequestOptions.DEFAULT.exactlyOnce(id, id.serial()));

        assertThat(propose(once(first))).isEqualTo(result);
    }

    @Test
    void aLateCopyOfAnAcknowledgedCommandIsNotAppliedAgain() {
        var first = node.newRequestId();
        propose(once(first));
        var count = propose(RequestOptions.DEFAULT.exactlyOnce(first.next(), 1));

        assertThatThrownBy(() -> propose(once(first)))
                .hasCauseInstanceOf(RaftException.SessionExpired.class);
        assertThat(propose(RequestOptions.DEFAULT)).isEqualTo(count + 1);
    }

    /// A member of 0.1.0 would stop at a newer envelope, and evict other results.
    @Test
    void nothingIsAcknowledgedWhileAMemberMayBeOlder() {
        node.close();
        var silent = new TreeMap<>(Map.of(MemberId.of(2), "silent"));
        start(LocalGroup.voters(1).withLearners(new TreeSet<>(silent.keySet()), silent));
        var first = node.newRequestId();
        var result = propose(once(first));

        propose(RequestOptions.DEFAULT.exactlyOnce(first.next(), 1));

        assertThat(propose(once(first))).isEqualTo(result);
    }

    @Test
    void aCommandCannotAcknowledgeItsOwnResult() {
        var id = node.newRequestId();

        assertThatThrownBy(() -> RequestOptions.DEFAULT.exactlyOnce(id, id.serial() + 1))
                .isInstanceOf(IllegalArgumentException.class);
    }

    private static RequestOptions once(RequestId id) {
        return RequestOptions.DEFAULT.exactlyOnce(id);
    }

    /// The clients take turns.
    private void runClients(int count, int requests, Function<RequestId, RequestOptions> options) {
        var ids = new ArrayList<RequestId>();
        for (var client = 0; client < count; client++) {
            ids.add(node.newRequestId());
        }
        for (var request = 0; request < requests; request++) {
            ids.forEach(id -> propose(options.apply(id)));
            ids.replaceAll(RequestId::next);
        }
    }

    private long propose(RequestOptions options) {
        var applied = node.propose(ByteBuffer.allocate(1), options);
        runtime.pass(10_000_000);
        assertThat(applied).isDone();
        return applied.join().result();
    }
}
