package io.balsa.server.features.backup.archive;

import static java.util.stream.Collectors.joining;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;

import io.balsa.kv.store.auth.AuthState;
import io.balsa.kv.store.auth.AuthStateFormat;
import io.balsa.kv.store.files.ChangeRecords;
import io.balsa.kv.store.model.KeyValue;
import io.balsa.server.kernel.lifecycle.TimelineNames;
import io.balsa.server.service.backup.format.Contents;

import org.jspecify.annotations.Nullable;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// The backups at one URL, with their keys. Thread-safe.
///
/// @param wanted the [Branch#name] or the timeline that the URL ends with; empty if there is none
public record Archive(ObjectStore store, Keyring keys, String wanted) implements AutoCloseable {

    private static final String OBJECT_OF_VERSION_0 = "\\d{12}-\\d{12}-\\d+-\\d+-[0-9T.]+Z";
    private static final String UPGRADE_VERSION_0 =
            "it has format version 0, which is older than Balsa 0.1.0. Restore it with the build"
                    + " that wrote it, and run that build's 'balsa snapshot save FILE'. Then run"
                    + " this build's 'balsa restore FILE'";

    public Timeline timeline(String name) {
        return new Timeline(store, keys, name);
    }

    /// All histories, or the wanted ones.
    ///
    /// @throws IOException if there is none
    public List<Branch> branches() throws IOException {
        var branches = new ArrayList<Branch>();
        for (var name : timelineNames()) {
            branches.addAll(Branch.findAll(timeline(name)));
        }
        branches.removeIf(each -> !each.name().startsWith(wanted));
        if (branches.isEmpty()) {
            throw new IOException(hasVersion0() ? UPGRADE_VERSION_0 : "it contains no backup");
        }
        return branches;
    }

    private boolean hasVersion0() throws IOException {
        for (var name : timelineNames()) {
            var first = store.list(timeline(name).path(Timeline.Kind.CHECKPOINTS, ""), "", 1);
            if (first.stream().anyMatch(object -> object.matches(OBJECT_OF_VERSION_0))) {
                return true;
            }
        }
        return false;
    }

    /// The names of all timelines, or of the wanted one.
    public List<String> timelineNames() throws IOException {
        if (!wanted.isEmpty()) {
            return List.of(wanted.split("@", 2)[0]);
        }
        var names = store.list("");
        var isTimeline =
                Stream.of(Timeline.Kind.values())
                        .anyMatch(kind -> names.contains(kind.directory()));
        return isTimeline
                ? List.of("")
                : names.stream().filter(name -> name.matches(TimelineNames.PATTERN)).toList();
    }

    /// Opens the only history.
    ///
    /// @throws IOException if there is none, or several
    public BackupReader reader() throws IOException {
        return onlyOf(branches());
    }

    /// Like [#reader], among those of one cluster, unless the URL names another.
    public BackupReader reader(long cluster) throws IOException {
        var all = branches();
        var id = "%016x".formatted(cluster);
        var own =
                all.stream()
                        .filter(each ->
                                !wanted.isEmpty()
                                        || each.name().isEmpty()
                                        || each.name().startsWith(id))
                        .toList();
        if (own.isEmpty()) {
            throw ambiguous("no backup of this cluster, " + id, all);
        }
        return onlyOf(own);
    }

    /// The newest would be a bad guess: it may be that of a recovery drill, or of an empty cluster
    /// that was started in place of the lost one.
    private static BackupReader onlyOf(List<Branch> branches) throws IOException {
        if (branches.size() > 1) {
            throw ambiguous("the backups of several clusters, or of copies of one", branches);
        }
        return new BackupReader(branches.getFirst());
    }

    private static IOException ambiguous(String content, List<Branch> branches) {
        var choices =
                branches.stream().map(each -> "\n  " + each + remark(each)).collect(joining());
        return new IOException(
                "it contains %s. Append the timeline that you mean to the path of the URL:%s"
                        .formatted(content, choices));
    }

    private static String remark(Branch branch) {
        try {
            if (!branch.changes().isEmpty()) {
                var _ = branch.timeline().open(Timeline.Kind.CHANGES, branch.changes().getLast());
            }
            return "";
        } catch (IOException _) {
            return " (its last object is damaged, forged or has another key)";
        }
    }

    @Override
    public void close() {
        store.close();
    }

    /// An object is missing or unreadable, although its store works. Retrying does not help.
    public static final class DamagedObjectException extends IOException {
        private static final long serialVersionUID = 1;

        private final String name;
        private boolean needsOtherKey;

        /// @param problem completes the sentence "NAME …"
        public DamagedObjectException(String name, String problem, @Nullable Throwable cause) {
            super(name + " " + problem, cause);
            this.name = name;
        }

        public static DamagedObjectException missing(String name) {
            return new DamagedObjectException(name, "is missing", null);
        }

        /// The object may be intact, but the keys at hand do not fit it.
        static DamagedObjectException ofKey(String name, String problem) {
            var failure = new DamagedObjectException(name, problem, null);
            failure.needsOtherKey = true;
            return failure;
        }

        boolean needsOtherKey() {
            return needsOtherKey;
        }

        /// The object's name in its store.
        public String name() {
            return name;
        }
    }

    /// The decrypted contents of an object, and how they are built.
    ///
    /// @param auth null if it has none
    public record Decoded(Contents contents, List<KeyValue> keyValues, @Nullable AuthState auth) {
        static Decoded of(Contents contents) throws IOException {
            if (contents.getLeaseIdsCount() != contents.getLeaseTtlsMsCount()) {
                throw new IOException("a lease has no TTL");
            }
            var auth = contents.getAuth();
            return new Decoded(
                    contents,
                    ChangeRecords.read(contents.getRecords().asReadOnlyByteBuffer()),
                    auth.isEmpty()
                            ? null
                            : AuthStateFormat.read(new DataInputStream(auth.newInput())));
        }

        public static Contents.Builder with(ChangeRecords records) {
            return Contents.newBuilder()
                    .setRecords(UnsafeByteOperations.unsafeWrap(records.bytes()));
        }

        /// Without tokens, and without the key that signs them.
        public static ByteString encode(AuthState auth) throws IOException {
            var out = ByteString.newOutput();
            AuthStateFormat.write(
                    AuthState.of(
                            auth.isEnabled(),
                            auth.revision(),
                            auth.users().values(),
                            auth.roles().values()),
                    new DataOutputStream(out));
            return out.toByteString();
        }

        /// The TTLs of its leases in milliseconds, by id.
        void forEachLease(BiConsumer<Long, Long> action) {
            for (var i = 0; i < contents.getLeaseIdsCount(); i++) {
                action.accept(contents.getLeaseIds(i), contents.getLeaseTtlsMs(i));
            }
        }
    }
}
