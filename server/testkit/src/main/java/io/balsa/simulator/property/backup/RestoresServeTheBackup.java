package io.balsa.simulator.property.backup;

import com.google.protobuf.ByteString;

import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.lease.Lease;
import io.balsa.raft.testkit.checker.Violation;
import io.balsa.server.main.startup.StartException;
import io.balsa.simulator.cluster.Ledger;
import io.balsa.simulator.cluster.SimulatedCluster;
import io.balsa.simulator.property.Property;
import io.balsa.simulator.world.World;
import io.balsa.wire.etcd.AuthEnableRequest;
import io.balsa.wire.etcd.AuthGrpc;
import io.balsa.wire.etcd.AuthUserAddRequest;
import io.balsa.wire.etcd.AuthUserGrantRoleRequest;
import io.balsa.wire.etcd.AuthUserListRequest;
import io.balsa.wire.etcd.AuthenticateRequest;
import io.balsa.wire.etcd.KVGrpc;
import io.balsa.wire.etcd.LeaseGrpc;
import io.balsa.wire.etcd.LeaseLeasesRequest;
import io.balsa.wire.etcd.LeaseStatus;
import io.balsa.wire.etcd.PutRequest;
import io.balsa.wire.etcd.PutResponse;
import io.balsa.wire.etcd.RangeRequest;
import io.grpc.Status;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;

/// A cluster that was restored from a backup serves exactly its keys, history, leases and users,
/// and accepts writes, also after it was forced down to one member. The backup does not determine
/// the key that signs its tokens. Unless the operator keeps the revisions, none is used twice,
/// however often the backup is restored.
public final class RestoresServeTheBackup implements Property {
    private static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);

    private final World world;
    private final Ledger ledger;
    private final SplittableRandom random;
    private final String rootPassword;
    private @Nullable BackupFile backup;

    /// The highest revision that a client of any earlier cluster has seen.
    private long highestRevision;

    /// @param rootPassword of the user `root`, if a backup has one
    public RestoresServeTheBackup(SimulatedCluster source, long seed, String rootPassword) {
        this.world = source.world();
        this.ledger = source.ledger();
        this.random = new SplittableRandom(seed);
        this.rootPassword = rootPassword;
    }

    /// Chooses the backup that is restored at the end of the run.
    public void choose(BackupFile chosen) {
        backup = chosen;
    }

    @Override
    public void check() {
        if (backup == null) {
            return;
        }
        var size = random.nextInt(5) == 0 ? 3 : 1;
        var isBumped = random.nextInt(3) == 0;
        try (var content = backup.open()) {
            highestRevision = isBumped ? ledger.revision() : content.revision();
            checkRestore(content, size, isBumped);
            if (isBumped && random.nextBoolean()) {
                checkRestore(content, 1, true);
                world.count("backups: restored twice");
            }
        } catch (IOException | StartException failure) {
            world.fail(getClass(), "the restore failed: " + failure);
        }
    }

    private void checkRestore(StoreContent content, int size, boolean isBumped)
            throws IOException, StartException {
        try (var restored = new RestoredCluster(world, random.split(), content, size, isBumped)) {
            checkLeasesAndUsers(restored, content);
            if (content.leases().stream().anyMatch(Lease::isRevoked)) {
                return; // The new leader deletes the remaining keys of that lease.
            }
            checkKeys(restored, content, isBumped);
            var written = write(restored).getHeader().getRevision();
            if (!isBumped) {
                expect("the revision of the first write", written, content.revision() + 1);
            }
            if (size > 1) {
                restored.keepOnlyTheLeader();
                var last = write(restored).getPrevKv().getModRevision();
                expect("the last write before a forced cluster", last, written);
            }
            if (!content.auth().users().isEmpty()) {
                checkTokens(restored, content);
            }
        }
    }

    private PutResponse write(RestoredCluster restored) {
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("restored"));
        var response = response(restored.call(KVGrpc.getPutMethod(), put.setPrevKv(true).build()));
        var revision = response.getHeader().getRevision();
        if (revision <= highestRevision) {
            world.fail(
                    getClass(),
                    "after a restore, a write has revision %d, but clients have seen %d"
                            .formatted(revision, highestRevision));
        }
        highestRevision = revision;
        return response;
    }

    private void checkKeys(RestoredCluster restored, StoreContent content, boolean isBumped) {
        var all = RangeRequest.newBuilder().setKey(ALL_KEYS).setRangeEnd(ALL_KEYS);
        var latest = response(restored.call(KVGrpc.getRangeMethod(), all.build()));
        expect("the keys", latest.getKvsList(), keyValuesAt(content.revision()));
        var first = Math.max(KvStore.FIRST_REVISION, content.compactedRevision());
        var revision = random.nextLong(first, content.revision() + 1);
        var past = restored.call(KVGrpc.getRangeMethod(), all.setRevision(revision).build());
        if (!isBumped) {
            expect("the revision", latest.getHeader().getRevision(), content.revision());
            expect(
                    "the keys at revision " + revision,
                    response(past).getKvsList(),
                    keyValuesAt(revision));
        } else {
            expect(
                    "a read before the skipped revisions",
                    past.status().getCode(),
                    Status.Code.OUT_OF_RANGE);
        }
    }

    private List<io.balsa.wire.etcd.KeyValue> keyValuesAt(long revision) {
        return ledger.keyValuesAt(revision).values().stream()
                .map(each ->
                        io.balsa.wire.etcd.KeyValue.newBuilder()
                                .setKey(ByteString.copyFrom(each.key().toArray()))
                                .setValue(ByteString.copyFrom(each.value().toArray()))
                                .setCreateRevision(each.createRevision())
                                .setModRevision(each.modRevision())
                                .setVersion(each.version())
                                .setLease(each.lease())
                                .build())
                .toList();
    }

    private void checkLeasesAndUsers(RestoredCluster restored, StoreContent content)
            throws IOException {
        var leases =
                restored.call(
                        LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance());
        expect(
                "the leases",
                response(leases).getLeasesList().stream().map(LeaseStatus::getID).sorted().toList(),
                content.leases().stream()
                        .filter(lease -> !lease.isRevoked())
                        .map(Lease::id)
                        .sorted()
                        .toList());
        var users =
                restored.call(
                        AuthGrpc.getUserListMethod(), AuthUserListRequest.getDefaultInstance());
        expect(
                "the users",
                List.copyOf(response(users).getUsersList()),
                List.copyOf(content.auth().users().keySet()));
    }

    /// If the backup determined the key, another cluster from it would accept the same tokens.
    private void checkTokens(RestoredCluster restored, StoreContent content)
            throws IOException, StartException {
        try (var twin = new RestoredCluster(world, random.split(), content, 1, false)) {
            var token = logIn(restored);
            var _ = logIn(twin);
            var read = RangeRequest.newBuilder().setKey(ALL_KEYS).build();
            expect(
                    "a read with its own token",
                    restored.call(token, KVGrpc.getRangeMethod(), read).status().getCode(),
                    Status.Code.OK);
            expect(
                    "a read with the token of another cluster from the same backup",
                    twin.call(token, KVGrpc.getRangeMethod(), read).status().getCode(),
                    Status.Code.UNAUTHENTICATED);
            world.count("backups: restored with users");
        }
    }

    /// Enables authentication first. The steps that the backup already includes may fail.
    private String logIn(RestoredCluster restored) {
        var root = AuthState.ROOT;
        restored.call(
                AuthGrpc.getUserAddMethod(),
                AuthUserAddRequest.newBuilder().setName(root).setPassword(rootPassword).build());
        restored.call(
                AuthGrpc.getUserGrantRoleMethod(),
                AuthUserGrantRoleRequest.newBuilder().setUser(root).setRole(root).build());
        restored.call(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
        var login =
                AuthenticateRequest.newBuilder().setName(root).setPassword(rootPassword).build();
        return response(restored.call(AuthGrpc.getAuthenticateMethod(), login)).getToken();
    }

    private <A> A response(RestoredCluster.Result<A> result) {
        var response = result.response();
        if (response == null) {
            throw new Violation(
                    getClass(), "the restored cluster responds with " + result.status());
        }
        return response;
    }

    private void expect(String what, Object found, Object expected) {
        if (!found.equals(expected)) {
            world.fail(
                    getClass(),
                    "after a restore, %s: expected %s, found %s".formatted(what, expected, found));
        }
    }
}
