package io.balsa.server.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.model.Bytes;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.kv.store.model.KvResult.RangeResult;
import io.balsa.kv.store.model.Operation;
import io.balsa.kv.store.model.RangeQuery;
import io.balsa.kv.store.mvcc.MvccStore;
import io.balsa.raft.model.EntryId;
import io.balsa.server.StoreClient;
import io.balsa.server.VirtualMembers;
import io.balsa.server.features.backup.archive.BackupReader;
import io.balsa.server.kernel.codec.EtcdMessages;
import io.balsa.server.kernel.restore.RestoreTarget;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.simulator.cluster.SimulatedServer;
import io.balsa.wire.etcd.WatchGrpc;
import io.balsa.wire.etcd.WatchRequest;
import io.balsa.wire.etcd.WatchResponse;
import io.balsa.wire.v1.KVServiceGrpc;
import io.balsa.wire.v1.ReplayRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/// A store's history is replayed as `balsa migrate` does it, into a cluster with a continuous
/// backup, while members crash or are cut off, and requests are repeated.
class ReplayUnderFaultsTest {
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "backup.url", "backups",
                    "backup.interval_secs", "1",
                    "snapshot.entries_max", "5");

    @RegisterExtension final VirtualMembers members = new VirtualMembers();

    private final KvStore source = new KvStore();
    private final List<ReplayRequest> sent = new ArrayList<>();
    private List<SimulatedServer> servers = List.of();

    @SuppressWarnings("NullAway.Init") // From the seed of the test.
    private SplittableRandom random;

    private long sourceIndex;

    static IntStream manySeeds() {
        return IntStream.range(100, 200);
    }

    @ParameterizedTest
    @ValueSource(ints = 1)
    void everyMemberAndTheBackupEqualTheSource(int seed) throws IOException {
        random = new SplittableRandom(seed);
        fillSource();
        servers = members.three(SETTINGS);
        members.advance(Duration.ofSeconds(1));

        var content = source.content();
        var changes = new ArrayList<KeyValue>();
        content.keyValues(changes::add);
        replay(changes, content.compactedRevision(), true);
        changes.clear();
        content.changes(changes::add);
        replay(changes, content.revision(), false);
        repair();
        members.advance(Duration.ofSeconds(10));

        for (var revision = source.compactedRevision(); revision <= source.revision(); revision++) {
            var all = RangeQuery.of(KeyRange.ALL).at(revision);
            for (var server : servers) {
                assertThat(server.running().replica().read(all)).isEqualTo(source.read(all));
            }
        }
        assertBackupEqualsSource();
        assertWatchesAndTheBackupCrossTheGap();
    }

    private void assertWatchesAndTheBackupCrossTheGap() throws IOException {
        var objects = members.cluster().objectStore();
        var spans = objects.archive("").reader().spans().size();
        var seen = new ArrayList<Long>();
        watchFrom(source.revision() + 1, seen);
        members.advance(Duration.ofSeconds(1));

        var client = new StoreClient(members, servers.getFirst());
        var first = client.put("own", "1");
        client.put("own", "2");
        members.advance(Duration.ofSeconds(5));
        watchFrom(source.revision() + 5, seen);
        members.advance(Duration.ofSeconds(1));

        assertThat(first).isEqualTo(source.revision() + MvccStore.GAP + 1);
        assertThat(seen).containsExactly(first, first + 1, first, first + 1);
        var reader = objects.archive("").reader();
        assertThat(reader.spans()).hasSize(spans);
        var own = RangeQuery.of(KeyRange.of(Bytes.of("own")));
        assertThat(((RangeResult) restore(reader, first).read(own)).keyValues())
                .extracting(KeyValue::value)
                .containsExactly(Bytes.of("1"));
    }

    private void watchFrom(long revision, List<Long> seen) {
        var create = WatchRequest.newBuilder();
        create.getCreateRequestBuilder()
                .setKey(ByteString.copyFromUtf8("own"))
                .setStartRevision(revision);
        WatchGrpc.newStub(members.channel(servers.getLast()))
                .watch(
                        new StreamObserver<WatchResponse>() {
                            @Override
                            public void onNext(WatchResponse response) {
                                response.getEventsList()
                                        .forEach(event -> seen.add(event.getKv().getModRevision()));
                            }

                            @Override
                            public void onError(Throwable failure) {}

                            @Override
                            public void onCompleted() {}
                        })
                .onNext(create.build());
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void theyDoSoForManySeeds(int seed) throws IOException {
        everyMemberAndTheBackupEqualTheSource(seed);
    }

    /// The compaction leaves gaps between revisions, and within them.
    private void fillSource() {
        for (var i = 0; i < 200; i++) {
            var first = Bytes.of("a" + random.nextInt(30));
            var put =
                    new Operation.Put(Bytes.of("b" + random.nextInt(30)), Bytes.of("v" + i), false);
            var other =
                    random.nextInt(4) == 0
                            ? new Operation.DeleteRange(KeyRange.of(first), false)
                            : new Operation.Put(first, Bytes.of("w".repeat(i)), false);
            apply(
                    CommandFormat.encode(
                            new Operation.Txn(List.of(), List.of(other, put), List.of())));
        }
        apply(CommandFormat.encode(new Command.Compact(random.nextInt(100, 170))));
    }

    private void apply(ByteBuffer command) {
        var _ = source.apply(new EntryId(1, ++sourceIndex), command);
    }

    private void replay(List<KeyValue> changes, long last, boolean isCompacted) {
        var after = sent.isEmpty() ? KvStore.FIRST_REVISION : sent.getLast().getThrough();
        while (after < last) {
            var through = Math.min(last, after + random.nextInt(1, 20));
            var request =
                    ReplayRequest.newBuilder()
                            .setAfter(after)
                            .setThrough(through)
                            .setCompacted(isCompacted);
            for (var change : changes) {
                if (change.modRevision() > after && change.modRevision() <= through) {
                    request.addChanges(EtcdMessages.keyValue(change))
                            .addSubRevisions(change.subRevision());
                }
            }
            sent.add(request.build());
            if (sent.size() > 1) { // The first raises the cluster version, which needs all members.
                scheduleFault();
            }
            assertThat(sendUntilItResponds(sent.getLast())).isEqualTo(through);
            assertThat(sendUntilItResponds(sent.get(random.nextInt(sent.size()))))
                    .isEqualTo(through);
            members.advance(Duration.ofMillis(random.nextInt(500)));
            after = through;
        }
    }

    /// It strikes while the next request is in flight.
    private void scheduleFault() {
        var victim = servers.get(random.nextInt(servers.size()));
        var kind = random.nextInt(8);
        if (kind < 3) {
            repair();
        }
        if (kind < 2) {
            Runnable fault = kind == 0 ? victim::crash : () -> members.separate(victim);
            members.cluster().world().time().after(random.nextInt(1_000_000), fault);
        }
    }

    private void repair() {
        members.heal();
        servers.stream().filter(server -> !server.hasProcess()).forEach(SimulatedServer::start);
    }

    /// Returns the cluster's revision.
    private long sendUntilItResponds(ReplayRequest request) {
        for (var attempt = 0; attempt < 100; attempt++) {
            try {
                return KVServiceGrpc.newBlockingStub(
                                members.channel(servers.get(random.nextInt(servers.size()))))
                        .withDeadline(members.deadlineAfter(Duration.ofSeconds(1)))
                        .replay(request)
                        .getRevision();
            } catch (StatusRuntimeException failure) {
                assertThat(failure.getStatus().getCode())
                        .isIn(Status.Code.UNAVAILABLE, Status.Code.DEADLINE_EXCEEDED);
                members.advance(Duration.ofMillis(100));
            }
        }
        throw new AssertionError("no member responds");
    }

    /// Every revision that the backup offers can be restored. The last one is the source's.
    private void assertBackupEqualsSource() throws IOException {
        var reader = members.cluster().objectStore().archive("").reader();
        assertThat(reader.spans().getLast().last().revision()).isEqualTo(source.revision());
        for (var span : reader.spans()) {
            for (var revision = span.first().revision();
                    revision <= span.last().revision();
                    revision++) {
                var restored = restore(reader, revision);
                if (revision >= source.compactedRevision()) {
                    var all = RangeQuery.of(KeyRange.ALL);
                    assertThat(((RangeResult) restored.read(all)).keyValues())
                            .isEqualTo(((RangeResult) source.read(all.at(revision))).keyValues());
                }
            }
        }
    }

    private static KvStore restore(BackupReader reader, long revision) throws IOException {
        return reader.read(
                new RestoreTarget.Revision(revision),
                Progress.IGNORED,
                point -> {
                    var store = new KvStore();
                    store.restore(point);
                    return store;
                });
    }
}
