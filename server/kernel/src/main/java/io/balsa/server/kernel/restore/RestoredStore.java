package io.balsa.server.kernel.restore;

import static java.util.Objects.requireNonNullElse;

import io.balsa.base.Disk;
import io.balsa.kv.store.KvStore;
import io.balsa.kv.store.KvStore.StoreContent;
import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.AuthStateFormat;
import io.balsa.kv.store.auth.User;
import io.balsa.kv.store.codec.CommandFormat;
import io.balsa.kv.store.command.Command;
import io.balsa.kv.store.lease.Lease;
import io.balsa.kv.store.model.KeyRange;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.raft.data.OpenData;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.MemberId;
import io.balsa.raft.model.Membership;
import io.balsa.server.kernel.auth.Passwords;
import io.balsa.server.kernel.codec.Sha256;
import io.balsa.server.kernel.lifecycle.RecoveryFiles;
import io.balsa.server.kernel.snapshot.SnapshotFile.Progress;
import io.balsa.server.kernel.time.TimeMarker.RevisionBump;

import org.jspecify.annotations.Nullable;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;

/// The content of a store for a member of a new cluster, as if the first log entry had created it.
/// Members that are filled with the same content start alike.
public final class RestoredStore {
    private static final EntryId FIRST = OpenData.FIRST_ENTRY;

    private static final int KEYS_NAMED_MAX = 20;

    private final StoreContent content;
    private final Options options;
    private final Progress progress;

    /// The caller has checked that the options are in range.
    public RestoredStore(StoreContent content, Options options, Progress progress) {
        this.content = content;
        this.options = options;
        this.progress = progress;
    }

    /// How to restore.
    ///
    /// @param keepsRevisions whether the revisions and the history stay, which is safe only if no
    ///   client has seen a write that the content lacks
    /// @param startRevision where they continue otherwise; null for the first leader's
    ///   [RevisionBump]
    /// @param leaseGrace the minimum remaining TTL of restored leases
    /// @param acceptsPartial whether content that is incomplete or has flaws will do
    public record Options(
            boolean keepsRevisions,
            @Nullable Long startRevision,
            Duration leaseGrace,
            boolean acceptsPartial) {
        public static final Options DEFAULT = new Options(false, null, Duration.ZERO, false);
    }

    /// What was restored.
    ///
    /// @param flaws what no store could have had, and what was done about it
    public record Summary(long keys, int leases, int users, List<String> flaws) {}

    /// A member of the new cluster.
    ///
    /// @param voters the peer addresses of all its members
    /// @param predecessor the cluster that the data comes from; 0 if that is not known
    public record InitialMember(
            long cluster, MemberId id, SortedMap<MemberId, String> voters, long predecessor) {}

    /// Writes a member's first snapshot, and a log that starts after it. Both must be empty. Not
    /// atomic: discard them if it fails.
    ///
    /// @param store an empty store on the member's disk, which writes the revision files
    public Summary writeTo(OpenData data, Disk recovery, InitialMember member, KvStore store)
            throws IOException {
        var files = new RecoveryFiles(recovery);
        if (member.predecessor != 0) {
            files.addPredecessor(member.predecessor);
        }
        var flaws = new ArrayList<String>();
        var adjusted =
                new AdjustedContent(
                        content,
                        options.keepsRevisions,
                        options.leaseGrace.toMillis(),
                        withUsablePasswords(content.auth(), flaws));
        store.restore(adjusted);
        findKeysWithoutLease(store, flaws);
        if (!flaws.isEmpty() && !options.acceptsPartial) {
            throw new IOException(
                    String.join("; ", flaws)
                            + ". To restore it nevertheless, use 'balsa restore --partial'");
        }
        files.setRestored(origin(member.predecessor, store));
        if (!options.keepsRevisions) {
            var _ = store.apply(FIRST, CommandFormat.encode(new Command.RequireBump()));
        }
        if (options.startRevision != null) {
            var _ =
                    store.apply(
                            FIRST,
                            CommandFormat.encode(new Command.BumpRevision(options.startRevision)));
        }
        try (var view = store.view()) {
            progress.report("saving the index of", 0);
            data.initialize(Membership.ofVoters(member.voters), view::writeTo);
            progress.report("saving the index of", 1);
        }
        return new Summary(
                store.frozenKeyValues().count(KeyRange.ALL),
                store.content().leases().size(),
                store.auth().users().size(),
                flaws);
    }

    /// The same for members that are restored from the same data with the same options. Never 0.
    private long origin(long predecessor, KvStore store) throws IOException {
        var digest = Sha256.digest();
        try (var out =
                new DataOutputStream(
                        new DigestOutputStream(OutputStream.nullOutputStream(), digest))) {
            out.writeLong(predecessor);
            out.writeLong(content.revision());
            out.writeLong(store.keyValueHash());
            out.writeBoolean(options.keepsRevisions);
            out.writeLong(requireNonNullElse(options.startRevision, 0L));
            for (var lease : content.leases().stream().mapToLong(Lease::id).sorted().toArray()) {
                out.writeLong(lease);
            }
            AuthStateFormat.write(store.auth(), out);
        }
        return ByteBuffer.wrap(digest.digest()).getLong() | 1;
    }

    private static AuthState withUsablePasswords(AuthState auth, List<String> flaws) {
        var users = new ArrayList<User>();
        for (var user : auth.users().values()) {
            var hash = user.passwordHash();
            if (hash.isEmpty() || Passwords.canVerify(hash)) {
                users.add(user);
            } else {
                flaws.add(
                        ("the password hash of user %s is malformed or too costly to"
                                        + " check, so the user needs a new password")
                                .formatted(user.name()));
                users.add(new User(user.name(), "", user.passwordRevision(), user.roles()));
            }
        }
        return AuthState.of(auth.isEnabled(), auth.revision(), users, auth.roles().values());
    }

    private void findKeysWithoutLease(KvStore store, List<String> flaws) throws IOException {
        var known = content.leases().stream().mapToLong(Lease::id).sorted().toArray();
        var named = new ArrayList<String>();
        var count = new long[1];
        store.scan(
                KeyRange.ALL,
                keyValue -> {
                    if (keyValue.lease() != 0
                            && Arrays.binarySearch(known, keyValue.lease()) < 0
                            && ++count[0] <= KEYS_NAMED_MAX) {
                        named.add(keyValue.key().toString());
                    }
                    return true;
                });
        if (count[0] > 0) {
            flaws.add(
                    ("the lease of %,d keys is missing, so they expire %d s after the"
                                    + " start unless it is renewed: %s%s")
                            .formatted(
                                    count[0],
                                    StoreContent.UNKNOWN_TTL_MILLIS / 1_000,
                                    String.join(", ", named),
                                    count[0] > named.size() ? ", …" : ""));
        }
    }

    /// With extended leases, and without a history that a bump would discard anyway.
    private record AdjustedContent(
            StoreContent content, boolean keepsHistory, long leaseGraceMillis, AuthState auth)
            implements StoreContent {
        @Override
        public long revision() {
            return content.revision();
        }

        @Override
        public long compactedRevision() {
            return keepsHistory ? content.compactedRevision() : revision();
        }

        @Override
        public boolean isBumped() {
            return keepsHistory && content.isBumped();
        }

        @Override
        public List<Lease> leases() throws IOException {
            return content.leases().stream()
                    .map(lease ->
                            lease.isRevoked()
                                    ? lease
                                    : lease.withRemaining(
                                            Math.max(lease.remainingMillis(), leaseGraceMillis)))
                    .toList();
        }

        @Override
        public void keyValues(Consumer<KeyValue> consumer) throws IOException {
            keyValuesAt(compactedRevision(), consumer);
        }

        @Override
        public void keyValuesAt(long revision, Consumer<KeyValue> consumer) throws IOException {
            content.keyValuesAt(revision, consumer);
        }

        @Override
        public void changes(Consumer<KeyValue> consumer) throws IOException {
            if (keepsHistory) {
                content.changes(consumer);
            }
        }
    }
}
