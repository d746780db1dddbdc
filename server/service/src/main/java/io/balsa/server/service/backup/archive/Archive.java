package io.balsa.server.service.backup.archive;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The backups at one URL, with their keys. Thread-safe.
///
/// @param wanted the [Branch#name] or the timeline that the URL ends with; empty if there is none
public record Archive(ObjectStore store, Keyring keys, String wanted) implements AutoCloseable {
    /// What may follow the path of a URL.
    public static final String NAME = "[0-9a-f]{16}-[0-9a-f]{16}(?:@[0-9a-f]{16})?";

    /// A name for a new timeline of a cluster.
    public static String timelineName(long cluster, long id) {
        return "%016x-%016x".formatted(cluster, id);
    }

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
            throw new IOException("it contains no backup");
        }
        return branches;
    }

    private List<String> timelineNames() throws IOException {
        if (!wanted.isEmpty()) {
            return List.of(wanted.split("@", 2)[0]);
        }
        var names = store.list("");
        var isTimeline =
                Stream.of(Timeline.Kind.values())
                        .anyMatch(kind -> names.contains(kind.directory()));
        return isTimeline
                ? List.of("")
                : names.stream().filter(name -> name.matches(NAME)).toList();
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
}
