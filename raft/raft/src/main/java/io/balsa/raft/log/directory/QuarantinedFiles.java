package io.balsa.raft.log.directory;

import io.balsa.base.Disk;
import io.balsa.raft.model.EntryId;
import io.balsa.raft.model.LogSlice;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;

/// Corrupt files. They are kept under another name, so that an operator can salvage data from them,
/// until the member has recovered all its data.
public final class QuarantinedFiles {
    private static final Logger LOG = LoggerFactory.getLogger(QuarantinedFiles.class);

    private static final String SUFFIX = ".damaged";

    private QuarantinedFiles() {}

    /// Renames the files that `which` selects. If a file of the same name is already quarantined,
    /// it stays and the new one is deleted, because its content has since come from another member.
    public static void quarantine(Disk disk, Predicate<String> which) throws IOException {
        for (var name : disk.list()) {
            if (!which.test(name)) {
                continue;
            }
            if (disk.exists(name + SUFFIX)) {
                disk.delete(name);
            } else {
                disk.rename(name, name + SUFFIX);
            }
        }
    }

    /// The quarantined files whose former names `which` selects.
    public static List<String> list(Disk disk, Predicate<String> which) throws IOException {
        return disk.list().stream()
                .filter(name -> name.endsWith(SUFFIX) && which.test(name.replace(SUFFIX, "")))
                .toList();
    }

    /// Whether `present` is known to continue the history of a quarantined log that ends with
    /// `last`. Once that entry is purged, only a purged entry of the same term proves it.
    public static boolean isRestored(EntryId last, LogSlice present) {
        var index = Math.max(last.index(), present.previous().index());
        return last.equals(EntryId.NONE)
                || (index <= present.lastIndex() && present.termAt(index) == last.term());
    }

    /// Gives the quarantined files names that Balsa never deletes or replaces, because they may
    /// hold the only copy of their data.
    public static void keep(Disk disk) throws IOException {
        for (var name : list(disk, any -> true)) {
            var number = 1;
            while (disk.exists(name + "-" + number)) {
                number++;
            }
            disk.rename(name, name + "-" + number);
            LOG.warn(
                    "keeping the corrupt file {}-{}: the other members may not have restored all"
                            + " that it holds. Delete it once you have checked the data",
                    name,
                    number);
        }
    }

    /// Deletes all quarantined files.
    public static void delete(Disk disk) throws IOException {
        for (var name : disk.list()) {
            if (name.endsWith(SUFFIX)) {
                disk.delete(name);
            }
        }
    }
}
